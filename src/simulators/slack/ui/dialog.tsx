import { type ComponentChildren, createPortal } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { JsonObject } from '../shared/protocol.ts';
import { SlackText, toPlainText } from './mrkdwn.tsx';

interface DialogProps {
  readonly title: string;
  readonly class?: string;
  readonly onCancel: () => void;
  readonly children: ComponentChildren;
}

/** A modal dialog that is open while it is mounted. Closing it returns the focus to where it was. */
export function Dialog({ title, onCancel, ...props }: DialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    // The browser would focus Cancel, which is the only button while the bot is loading a form.
    dialog?.focus();
    return () => dialog?.close();
  }, []);
  const cancel = (event: Event) => {
    event.preventDefault();
    onCancel();
  };
  return createPortal(
    <dialog ref={ref} aria-label={title} tabIndex={-1} onCancel={cancel} {...props} />,
    document.body,
  );
}

/** Shows one of Slack's confirmation objects. */
export function ConfirmDialog({
  confirm,
  onAnswer,
}: {
  confirm: JsonObject;
  onAnswer: (isConfirmed: boolean) => void;
}) {
  const title = toPlainText(confirm.title);
  const style = confirm.style === 'danger' ? 'danger' : 'primary';
  return (
    <Dialog class="confirm" title={title} onCancel={() => onAnswer(false)}>
      <h2>{title}</h2>
      <div class="text">
        <SlackText text={confirm.text} />
      </div>
      <div class="footer">
        <button type="button" class="button" onClick={() => onAnswer(false)}>
          {toPlainText(confirm.deny)}
        </button>
        <button type="button" class={`button ${style}`} onClick={() => onAnswer(true)}>
          {toPlainText(confirm.confirm)}
        </button>
      </div>
    </Dialog>
  );
}
