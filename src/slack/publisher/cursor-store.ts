import { isStorageError } from '../../ports/errors.ts';
import type { Cursor, CursorStore } from '../../ports/storage.ts';

/** A {@link CursorStore} whose writes do not fail when the storage does. */
interface BufferedCursorStore {
  loadCursor(id: string): Promise<Cursor>;
  /** Resolves to `cursor`, even if it is only in memory so far. */
  saveCursor(id: string, cursor: Cursor): Promise<Cursor>;
}

/**
 * Loads and saves the publisher's cursors, keeping a cursor in memory while it cannot be stored.
 *
 * Otherwise a full disk would cause the same messages to be posted again and again.
 */
export function createCursorStore(cursors: CursorStore): BufferedCursorStore {
  const unsavedCursors = new Map<string, Cursor>();

  /** Loads a request's cursor. If it is still unsaved, this also tries to save it again. */
  async function loadCursor(id: string): Promise<Cursor> {
    const unsaved = unsavedCursors.get(id);
    return unsaved === undefined ? cursors.loadCursor(id) : saveCursor(id, unsaved);
  }

  async function saveCursor(id: string, cursor: Cursor): Promise<Cursor> {
    unsavedCursors.set(id, cursor);
    try {
      await cursors.saveCursor(id, cursor);
      unsavedCursors.delete(id);
    } catch (error) {
      // The cursor stays in memory, and the health check reports the storage failure.
      if (!isStorageError(error)) throw error;
    }
    return cursor;
  }

  return { loadCursor, saveCursor };
}
