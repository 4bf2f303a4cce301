import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { Schemas } from '#libs/api-client/browser';
import { addressesQuery, nodesQuery, servicesQuery } from '../../api/machines.js';
import { useReadOnly, useRights } from '../../api/rights.js';
import { useLogOut } from '../../api/session.js';
import { PAGE_WORDS, TASK_VERBS } from '../../texts/en/search-words.js';
import { texts } from '../../texts/index.js';
import { endpointOf } from '../../ui/endpoint.js';
import { useSections, type View } from '../navigation.js';
import type { PaletteEntry } from './rank.js';
import { useSiteTabEntries } from './site-tab-entries.js';

const t = texts.palette;
type Node = Schemas['NodeView'];

export type Asked =
  | { readonly what: 'site' }
  | { readonly what: 'maintenance' | 'remove'; readonly node: Node }
  | {
      readonly what: 'drain';
      readonly service: Schemas['VirtualServiceView'];
      readonly server: Schemas['RealServerView'];
    };

/** Returns everything that the palette can find: pages, nodes, services, the other `objects`, and actions. */
export function usePaletteEntries(
  typed: string,
  objects: readonly PaletteEntry[],
  openDialog: (asked: Asked) => void,
): PaletteEntry[] {
  const navigate = useNavigate();
  const rightTo = useRights();
  const logOut = useLogOut();
  const nodes = useQuery(nodesQuery).data?.items ?? [];
  const services = useQuery(servicesQuery).data?.items ?? [];
  const addresses = useQuery(addressesQuery).data?.items ?? [];
  const siteTabs: PaletteEntry[] = useSiteTabEntries(typed);
  const verbs = useReadOnly() ? '' : TASK_VERBS;
  const account: View = { to: '/account', text: texts.shell.account };
  const pages = [...useSections(), { text: account.text, views: [account] }].flatMap((section) =>
    section.views.map(({ to, text }): PaletteEntry => ({
      id: `page ${to}`,
      label: t.kinds.page,
      title: text === section.text ? text : `${section.text} › ${text}`,
      words: `${t.kinds.page} ${PAGE_WORDS[to] ?? ''} ${verbs}`,
      detail: '',
      run: () => void navigate({ to }),
    })),
  );
  const machines = nodes.map((node): PaletteEntry => {
    const { id, name, spec, status } = node;
    const own = spec.addresses.map(({ address }) => address).join(' ');
    return {
      id: `node ${id}`,
      label: t.kinds.node,
      title: name,
      detail: status.reason,
      words: [t.kinds.node, own, ...spec.roles, ...node.tags, status.state].join(' '),
      run: () => void navigate({ to: '/nodes/$nodeId', params: { nodeId: id } }),
    };
  });
  const balanced = services.map(({ id, name, key, tags, status }): PaletteEntry => ({
    id: `service ${id}`,
    label: t.kinds.service,
    title: name,
    detail: `${key}: ${status.reason}`,
    words: [t.kinds.service, key, ...tags, status.state, 'why is scheduler drain servers'].join(' '),
    run: () => void navigate({ to: '/services/$id', params: { id } }),
  }));
  const ips = addresses.map(({ id, spec, status }): PaletteEntry => ({
    id: `address ${id}`,
    label: t.kinds.address,
    title: spec.address,
    words: `${t.kinds.address} vip ip`,
    detail: [spec.description, ...status.virtualServices.map(({ name }) => name)]
      .filter((text) => text !== '')
      .join(', '),
    run: () => void navigate({ to: '/addresses' }),
  }));
  const actions = nodes.flatMap((node): PaletteEntry[] => {
    const { needs } = rightTo('nodes:write', { resource: 'node', id: node.id });
    return [
      {
        id: `maintain ${node.id}`,
        label: t.kinds.action,
        title: t.maintain(node.name),
        words: 'drain reboot',
        detail: '',
        needs,
        run: () => openDialog({ what: 'maintenance', node }),
      },
      {
        id: `remove ${node.id}`,
        label: t.kinds.action,
        title: t.remove(node.name),
        words: 'remove leave',
        detail: '',
        needs,
        run: () => openDialog({ what: 'remove', node }),
      },
    ];
  });
  const names = new Map(nodes.map(({ id, name }) => [id, name]));
  const servers = services.flatMap(({ id, name, realServers }) =>
    realServers.map((server): PaletteEntry => ({
      id: `server ${server.id}`,
      label: t.kinds.server,
      title: endpointOf(server),
      words: `${t.kinds.server} ${server.name}`,
      detail: name,
      run: () => void navigate({ to: '/services/$id', params: { id } }),
    })),
  );
  const drains = services.flatMap((service) => {
    const { needs } = rightTo(['services:write', 'services:drain'], { resource: 'virtual-service', id: service.id });
    return service.realServers
      .filter(({ spec }) => spec.adminState === 'enabled')
      .map((server): PaletteEntry => {
        const node = names.get(server.spec.nodeId ?? '') ?? '';
        return {
          id: `drain ${server.id}`,
          label: t.kinds.action,
          title: t.drain(service.name, endpointOf(server)),
          words: node,
          detail: node,
          needs,
          run: () => openDialog({ what: 'drain', service, server }),
        };
      });
  });
  const addNode: PaletteEntry = {
    id: 'page /nodes/add',
    label: t.kinds.action,
    title: t.addNode,
    words: 'join key paste new server',
    detail: '',
    needs: rightTo('nodes:write').needs,
    run: () => void navigate({ to: '/nodes/add' }),
  };
  const addService: PaletteEntry = {
    id: 'page /services/new',
    label: t.kinds.action,
    title: t.addService,
    words: 'virtual balance new create',
    detail: '',
    needs: rightTo('services:write').needs,
    run: () => void navigate({ to: '/services/new' }),
  };
  const addSite: PaletteEntry = {
    id: 'add site',
    label: t.kinds.action,
    title: t.addSite,
    words: 'new create website domain install wordpress blog',
    detail: t.addSiteWith,
    needs: rightTo('sites:write').needs,
    run: () => openDialog({ what: 'site' }),
  };
  const leave: PaletteEntry = {
    id: 'log out',
    label: t.kinds.action,
    title: texts.shell.logOut,
    words: 'logout leave exit sign off',
    detail: '',
    run: () => void logOut(),
  };
  return [
    ...pages,
    ...machines,
    ...balanced,
    ...ips,
    ...objects,
    ...servers,
    addNode,
    addService,
    addSite,
    ...actions,
    ...drains,
    leave,
    ...siteTabs,
  ].filter(({ needs = null }) => needs === null);
}
