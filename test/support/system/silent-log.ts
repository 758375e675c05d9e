const ignore = () => undefined;

/** A logger for a simulator whose output no test reads. */
export const SILENT_LOG = { debug: ignore, info: ignore, warn: ignore, error: ignore };
