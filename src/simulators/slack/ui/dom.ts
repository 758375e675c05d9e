interface DomElementOptions {
  readonly class?: string;
  /** `undefined` and `false` omit the attribute, and `true` sets it without a value. */
  readonly attributes?: Readonly<Record<string, string | boolean | undefined>>;
  readonly onClick?: () => void;
}

/** Creates a DOM element. String children become text nodes, so message text cannot inject markup. */
export function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  { class: className, attributes = {}, onClick }: DomElementOptions = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const node = document.createElement(tag);
  if (className !== undefined) node.className = className;
  for (const [attribute, value] of Object.entries(attributes))
    if (value !== undefined && value !== false) node.setAttribute(attribute, value === true ? '' : value);
  if (onClick) node.addEventListener('click', onClick);
  node.append(...children);
  return node;
}

let lastId = 0;

/** Returns a unique DOM ID, for linking labels and errors to their field. */
export function createDomId(): string {
  lastId += 1;
  return `id-${lastId}`;
}

/** Creates the element in which {@link showNotice} displays errors. */
export function createNotice(): HTMLElement {
  return createElement('p', { class: 'notice', attributes: { role: 'alert' } });
}

/** Sets or clears the notice of the message, modal or form that contains `control`. */
export function showNotice(control: Element, message = ''): void {
  const notice = control.closest('.notice-scope')?.querySelector('.notice');
  if (notice) notice.textContent = message;
}

interface RenderedChild {
  readonly data: string;
  readonly node: HTMLElement;
}

export interface KeyedChild {
  /** Must be unique among siblings. */
  readonly key: string;
  /** The child is rebuilt only when this changes, which preserves focus, scroll position and typed text. */
  readonly data: unknown;
  readonly build: () => HTMLElement;
}

const renderedChildren = new WeakMap<HTMLElement, ReadonlyMap<string, RenderedChild>>();

/** Updates `parent` to contain exactly these children, in order, reusing the unchanged ones. */
export function syncChildren(parent: HTMLElement, children: readonly KeyedChild[]): void {
  const previous = renderedChildren.get(parent);
  const next = new Map<string, RenderedChild>();
  for (const { key, data: source, build } of children) {
    const data = JSON.stringify(source) ?? '';
    const existing = previous?.get(key);
    next.set(key, existing?.data === data ? existing : { data, node: build() });
  }
  const nodes = [...next.values()].map(({ node }) => node);
  const retained = new Set<Element>(nodes);
  for (const child of [...parent.children]) if (!retained.has(child)) child.remove();
  nodes.forEach((node, index) => {
    if (parent.children[index] !== node) parent.insertBefore(node, parent.children[index] ?? null);
  });
  renderedChildren.set(parent, next);
}
