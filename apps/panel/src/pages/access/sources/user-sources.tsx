import { Card, CardBody, CardTitle, Content } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { Loaded } from '../../../ui/page.js';
import { LdapForm } from './ldap-form.js';
import { OidcForm } from './oidc-form.js';
import { SOURCES_KEY } from './use-saving-sources.js';

const t = texts.userSources;

/** The settings for external user sources: an LDAP directory and an OpenID Connect provider. */
export function UserSources(): ReactElement {
  const sources = useQuery({ queryKey: SOURCES_KEY, queryFn: () => answerOf(api.GET('/api/v1/user-sources')) });
  return (
    <>
      <Content component="p">{t.about}</Content>
      <Loaded query={sources}>
        {(view) => (
          <>
            <Card>
              <CardTitle component="h2">{t.ldap}</CardTitle>
              <CardBody>
                <Content component="p">{t.ldapAbout}</Content>
                <LdapForm view={view} />
              </CardBody>
            </Card>
            <Card className="below">
              <CardTitle component="h2">{t.oidc}</CardTitle>
              <CardBody>
                <Content component="p">{t.oidcAbout}</Content>
                <OidcForm view={view} />
              </CardBody>
            </Card>
          </>
        )}
      </Loaded>
    </>
  );
}
