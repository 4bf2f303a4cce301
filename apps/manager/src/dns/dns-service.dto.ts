import { ClientAvailabilityView } from '../fleet/availability/availability.dto.js';

export class DnsServiceStatusView {
  availability!: ClientAvailabilityView;
}
