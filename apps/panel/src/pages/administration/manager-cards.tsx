import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { Loaded } from '../../ui/page.js';
import { DiagnosisCard } from './manager/diagnosis-card.js';
import { managerQuery } from './manager/manager-query.js';
import { OwnChecksCard } from './manager/own-checks-card.js';
import { PanelCertificateCard } from './manager/panel-certificate-card.js';
import { RestartCard } from './manager/restart-card.js';
import { TlsLevelCard } from './manager/tls-level-card.js';

/** The cards for administering the manager itself: certificate, TLS version, self-checks, diagnosis and restart. */
export function ManagerCards(): ReactElement {
  const settings = useQuery(managerQuery);
  return (
    <div className="stack">
      <p className="soft">{texts.manager.about}</p>
      <Loaded query={settings}>
        {(manager) => (
          <div className="stack">
            <PanelCertificateCard manager={manager} />
            <TlsLevelCard manager={manager} />
            <OwnChecksCard />
            <DiagnosisCard />
            <RestartCard manager={manager} />
          </div>
        )}
      </Loaded>
    </div>
  );
}
