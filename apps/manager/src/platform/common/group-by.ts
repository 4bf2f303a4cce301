export { groupBy } from '#libs/domain';
