import type { Protocol } from '#libs/domain';
import { actions, advise, type FieldFault } from '#libs/errors';
import { TEMPLATES, type TemplateSpec } from './service-templates.js';
import type { CreateFromTemplate } from './from-template.dto.js';
import { type CreateVirtualService, PersistenceSpec, type VirtualServiceSpec } from '../virtual-service.dto.js';

const MOST_PORTS = 64;
/** The maximum length of an object name. */
const NAME_MAX = 63;

interface ServicePort {
  readonly protocol: Protocol;
  readonly port: number;
}

/** Expands a template into the services to create, or returns the validation error. */
export function expandTemplate(input: CreateFromTemplate): CreateVirtualService[] | FieldFault {
  const template = TEMPLATES.find(({ name }) => name === input.template);
  if (template === undefined) return { pointer: '/template', message: 'is not a known template' };
  if (template.spec.ports !== undefined) return [sharedService(input, template.spec)];
  if (template.services.length === 0 && template.name !== 'port-range') {
    const advice = advise`Use this template ${actions.call('virtualServices.create')}.`;
    return { pointer: '/template', message: 'creates a single service and needs its full spec', ...advice };
  }
  const servicePorts = template.name === 'port-range' ? rangeOf(input) : template.services;
  if (!Array.isArray(servicePorts)) return servicePorts as FieldFault;
  const { address, tags, createAddress, realServers } = input;
  const longest = Math.max(
    ...(servicePorts as readonly ServicePort[]).map(
      (servicePort) => nameOf('', servicePorts as readonly ServicePort[], servicePort).length,
    ),
  );
  if (input.name.length + longest > NAME_MAX) {
    const message = `must not be longer than ${NAME_MAX - longest} characters, because the protocol or port is appended to it`;
    return { pointer: '/name', message };
  }
  return (servicePorts as readonly ServicePort[]).map(({ protocol, port }) => {
    const own = Object.fromEntries(Object.entries(input.spec ?? {}).filter(([, value]) => value !== undefined));
    const { persistence, ports: _ports, ...settings } = template.spec;
    const kept = persistence === undefined ? {} : { persistence: Object.assign(new PersistenceSpec(), persistence) };
    const onePacket = template.name === 'dns' && protocol === 'udp' ? { onePacket: true } : {};
    const health =
      template.name === 'dns'
        ? { health: { checks: [{ kind: 'dns' as const, transport: dnsTransport(protocol) }] } }
        : {};
    const spec: VirtualServiceSpec = { ...settings, ...kept, ...onePacket, ...health, ...own, protocol, address, port };
    return {
      name: nameOf(input.name, servicePorts as readonly ServicePort[], { protocol, port }),
      spec,
      ...(tags === undefined ? {} : { tags }),
      ...(createAddress === undefined ? {} : { createAddress }),
      ...(realServers === undefined ? {} : { realServers }),
    };
  });
}

/** Builds the single service of a multi-port template. */
function sharedService(
  input: CreateFromTemplate,
  { persistence, ports = [], ...settings }: TemplateSpec,
): CreateVirtualService {
  const { name, address, tags, createAddress, realServers } = input;
  const own = Object.fromEntries(Object.entries(input.spec ?? {}).filter(([, value]) => value !== undefined));
  const kept = persistence === undefined ? {} : { persistence: Object.assign(new PersistenceSpec(), persistence) };
  return {
    name,
    spec: { ...settings, ...kept, ...own, address, ports: [...ports] },
    ...(tags === undefined ? {} : { tags }),
    ...(createAddress === undefined ? {} : { createAddress }),
    ...(realServers === undefined ? {} : { realServers }),
  };
}

const dnsTransport = (protocol: Protocol): 'udp' | 'tcp' => (protocol === 'udp' ? 'udp' : 'tcp');

function rangeOf({ protocol = 'tcp', fromPort, toPort }: CreateFromTemplate): ServicePort[] | FieldFault {
  if (fromPort === undefined) return { pointer: '/fromPort', message: 'must be given for a port range' };
  if (toPort === undefined) return { pointer: '/toPort', message: 'must be given for a port range' };
  if (toPort < fromPort) return { pointer: '/toPort', message: 'must not be less than fromPort' };
  const count = toPort - fromPort + 1;
  if (count > MOST_PORTS) {
    const fields = { spec: { ports: [`${protocol}/${fromPort}-${toPort}`] } };
    const advice = advise`Create a single service instead, ${actions.call('virtualServices.create', { fields })}.`;
    return { pointer: '/toPort', message: `would create ${count} services, but the limit is ${MOST_PORTS}`, ...advice };
  }
  return Array.from({ length: count }, (_, index) => ({ protocol, port: fromPort + index }));
}

/** A single service keeps the name. Several services get their protocol or port as a suffix. */
function nameOf(name: string, servicePorts: readonly ServicePort[], { protocol, port }: ServicePort): string {
  if (servicePorts.length === 1) return name;
  const isByProtocol = servicePorts.every((servicePort) => servicePort.port === port);
  return `${name}-${isByProtocol ? protocol : port}`;
}
