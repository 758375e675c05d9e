import { useState } from 'preact/hooks';
import type { ViewSubmitResult } from '../shared/protocol.ts';
import { postAction } from './api.ts';

/** Sends user actions to the control API, and holds the error of the last one for a {@link Notice}. */
export function useAction() {
  const [error, setError] = useState<string>();
  const send = async (path: string, body: object): Promise<ViewSubmitResult> => {
    setError(undefined);
    const result = await postAction(path, body);
    setError(result.error);
    return result;
  };
  return { error, setError, send };
}

export function Notice({ error }: { error: string | undefined }) {
  return (
    <p class="notice" role="alert">
      {error}
    </p>
  );
}
