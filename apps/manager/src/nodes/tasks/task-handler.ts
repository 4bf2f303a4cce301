import type { NodeTask } from './node-task.js';

/**
 * Runs one kind of node task. A task may be restarted at any time, even by another manager, so the handler must detect
 * which steps are already done.
 */
export abstract class TaskHandler {
  abstract readonly kind: NodeTask['input']['kind'];
  abstract run(task: NodeTask): Promise<void>;
}
export const TASK_HANDLERS = Symbol('TaskHandlers');
