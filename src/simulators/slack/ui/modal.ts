import { isObject } from '../shared/json.ts';
import type { ViewSnapshot, ViewSubmitResult, WorkspaceSnapshot } from '../shared/protocol.ts';
import { buildStateValues } from '../shared/state-values.ts';
import { postAction } from './api.ts';
import { renderBlocks, showFieldErrors } from './blocks.ts';
import { createElement, createNotice, showNotice } from './dom.ts';
import type { BlockSurface } from './elements.ts';

interface ModalDialog {
  readonly dialog: HTMLDialogElement;
  readonly update: (view: ViewSnapshot) => void;
}

const openModals = new Map<string, ModalDialog>();

/**
 * Opens, updates and closes dialogs to match the user's open views.
 *
 * @param renderTip Renders a tip, if there is one, for dialogs that ask for text.
 */
export function syncModals(workspace: WorkspaceSnapshot, renderTip: () => readonly HTMLElement[]): void {
  const { views } = workspace;
  for (const [id, { dialog }] of openModals) {
    if (views.some((view) => view.id === id)) continue;
    openModals.delete(id);
    dialog.remove();
  }
  for (const view of views) {
    const modal = openModals.get(view.id) ?? createModal(view, workspace, renderTip());
    openModals.set(view.id, modal);
    modal.update(view);
  }
}

function createModal(
  { id }: ViewSnapshot,
  workspace: WorkspaceSnapshot,
  tip: readonly HTMLElement[],
): ModalDialog {
  const surface: BlockSurface = { workspace, container: { kind: 'view', view_id: id }, values: {} };
  const title = createElement('h2');
  const body = createElement('div', { class: 'blocks' });
  const cancel = createElement('button', { class: 'button', attributes: { type: 'button' } });
  const submit = createElement('button', { class: 'button primary' });
  const form = createElement(
    'form',
    { class: 'notice-scope', attributes: { novalidate: true } },
    title,
    ...tip,
    body,
    createNotice(),
    createElement('div', { class: 'footer' }, cancel, submit),
  );
  const dialog = createElement('dialog', { attributes: { tabindex: '-1' } }, form);
  const as = workspace.me.id;
  const close = async (): Promise<void> =>
    showNotice(form, (await postAction('close', { as, view_id: id })).error);
  cancel.addEventListener('click', () => void close());
  dialog.addEventListener('cancel', (event) => {
    event.preventDefault();
    void close();
  });
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    submit.disabled = true;
    void submitModal(form, { as, view_id: id, values: surface.values }).then((needsRetry) => {
      submit.disabled = !needsRetry;
    });
  });
  document.body.append(dialog);
  dialog.showModal();
  // The browser would focus Cancel, which is the only button while the bot is loading the form.
  dialog.focus();

  let hash = '';
  return {
    dialog,
    update(view) {
      if (view.hash === hash) return;
      hash = view.hash;
      surface.values = buildStateValues(view.blocks, surface.values);
      title.textContent = view.title;
      dialog.setAttribute('aria-label', view.title);
      cancel.textContent = view.close ?? 'Cancel';
      submit.textContent = view.submit ?? '';
      submit.hidden = view.submit === undefined;
      submit.disabled = false;
      const asksForText = view.blocks.some(
        ({ element }) => isObject(element) && element.type === 'plain_text_input',
      );
      for (const node of tip) node.hidden = !asksForText;
      renderBlocks(body, view.blocks, surface);
    },
  };
}

/**
 * Submits a modal and returns whether the user needs to try again.
 *
 * If the bot updates or closes the modal, that change arrives with the next snapshot.
 */
async function submitModal(form: HTMLElement, request: object): Promise<boolean> {
  showNotice(form);
  const result: ViewSubmitResult = await postAction<ViewSubmitResult>('submit', request);
  const { errors = {} } = result;
  showFieldErrors(form, errors);
  showNotice(form, result.error);
  return !result.ok || Object.keys(errors).length > 0;
}
