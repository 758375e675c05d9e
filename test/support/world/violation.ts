/** An invariant that did not hold for a cluster. */
export interface Violation {
  /** The name of the invariant's function. */
  readonly invariant: string;
  readonly cluster: string;
  /** The length of the journal at that time. */
  readonly position: number;
  /** In virtual milliseconds. */
  readonly at: number;
}
