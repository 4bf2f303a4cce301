import { Controller } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { objectRoutes } from '../../changes/object-routes.js';
import { CreateStore, PatchStore, StoresQuery, StoreView } from './store.dto.js';
import { StoreViews } from './store-views.js';
import type { StoreEntity } from '../model/store.entity.js';
import { StoresService } from './stores.service.js';

const Routes = objectRoutes({
  types: { create: CreateStore, patch: PatchStore, view: StoreView, item: StoreView, query: StoresQuery },
  scopes: { read: 'storage:read', write: 'storage:write' },
  refusals: { create: ['name-taken'] },
  summaries: {
    list: 'Lists the stores with their disk usage and the nodes that have mounted them.',
    get: 'Shows a store.',
    create: 'Adds a store. Its node creates the file system, and all nodes that serve sites mount it.',
    patch: 'Changes a store. An image can be enlarged while it is in use.',
    remove: 'Removes a store that has no sites. Its files are not deleted.',
  },
});

@ApiTags('stores')
@Controller('api/v1/stores')
export class StoresController extends Routes<StoreEntity> {
  constructor(stores: StoresService, views: StoreViews) {
    super(stores, { view: (store) => views.view(store), views: (rows) => views.views(rows) });
  }
}
