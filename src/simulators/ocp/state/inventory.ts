import type { SimulatedCluster, SimulatedCredential, SimulatedHost } from './schemas.ts';
import type { OcpSimulatorState, RunningCluster, StoredBackup } from './state.ts';

/** The clusters, hosts and credentials of an OCP, in the shapes of its records. */
export interface Inventory {
  /** The OCP's version. Defaults to 4.3.5. */
  version?: string | undefined;
  /** If true, users type the passwords. Otherwise, the demo acts as if a password command printed them. */
  asksForPasswords?: boolean | undefined;
  clusters: SimulatedCluster[];
  hosts: SimulatedHost[];
  credentials: SimulatedCredential[];
  proxyClusters?: OcpSimulatorState['proxyClusters'] | undefined;
  backups?: StoredBackup[] | undefined;
  /** Clusters that this OCP does not manage and can take over. */
  unmanaged?: RunningCluster[] | undefined;
  /** Set by practice mode, so that a takeover assigns no ID that the real OCP uses. */
  lastAddedId?: number;
  /** Shows later whether the file has changed. */
  inventoryHash?: string | undefined;
  behavior?: Partial<OcpSimulatorState['behavior']>;
}
