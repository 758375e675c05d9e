/** An old list of an OCP is not believed: what Moveout does not expect must be seen twice, a minute apart. */
import { isOver, type Lasting } from './time.ts';
import type { World } from './world.ts';

/** `surprise`: what is not expected, and since when it is seen. `isEmpty`: an OCP lists no cluster at all. */
export function needsSecondLook(
  world: Pick<World, 'steady' | 'pace'>,
  surprise: Lasting | undefined,
  isEmpty = false,
): boolean {
  // An OCP without any cluster may not be ready, or has taken our user's role away.
  const waitMs = isEmpty ? world.pace.patience : world.pace.surprise;
  return surprise !== undefined && !isOver(world, surprise.since, waitMs);
}
