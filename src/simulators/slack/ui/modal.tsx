import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ViewSnapshot, ViewSubmitResult } from '../shared/protocol.ts';
import { openApprovalThread } from './approval-thread.ts';
import { Blocks } from './blocks.tsx';
import { Dialog } from './dialog.tsx';
import { Notice } from './notice.tsx';
import { usePage } from './state.ts';
import { useSurface } from './surface.ts';
import { FormTip } from './welcome.tsx';

export function Modal({ view }: { view: ViewSnapshot }) {
  const request = { as: usePage().workspace.me.id, view_id: view.id };
  const surface = useSurface({ kind: 'view', view_id: view.id }, view.blocks);
  const form = useRef<HTMLFormElement>(null);
  const [errors, setErrors] = useState<ViewSubmitResult['errors']>();
  // An accepted submission keeps the button disabled until the bot updates or closes the view.
  const [submittedHash, setSubmittedHash] = useState<string>();
  useLayoutEffect(() => {
    if (!errors) return;
    const firstInvalid = form.current?.querySelector<HTMLElement>('[aria-invalid=true]');
    firstInvalid?.focus();
    firstInvalid?.closest('[data-field]')?.scrollIntoView({ block: 'nearest' });
  }, [errors]);

  const close = () => void surface.send('close', request);
  const submit = async (event: Event) => {
    event.preventDefault();
    setSubmittedHash(view.hash);
    const result = await surface.send('submit', { ...request, values: surface.values });
    setErrors(result.errors);
    if (!result.ok || Object.keys(result.errors ?? {}).length > 0) setSubmittedHash(undefined);
    else openApprovalThread(view);
  };
  return (
    <Dialog title={view.title} onCancel={close}>
      <form ref={form} noValidate onSubmit={(event) => void submit(event)}>
        <h2>{view.title}</h2>
        <FormTip blocks={view.blocks} />
        <Blocks surface={surface} errors={errors} />
        <Notice error={surface.error} />
        <div class="footer">
          <button type="button" class="button" onClick={close}>
            {view.close ?? 'Cancel'}
          </button>
          {view.submit && (
            <button type="submit" class="button primary" disabled={submittedHash === view.hash}>
              {view.submit}
            </button>
          )}
        </div>
      </form>
    </Dialog>
  );
}
