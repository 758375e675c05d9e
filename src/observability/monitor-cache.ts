/** How long the monitoring responses are cached, so that frequent probes cause no load. */
export const DEFAULT_MONITOR_CACHE_MS = 5_000;
