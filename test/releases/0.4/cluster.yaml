# Every kind of document. Addresses and names are those reserved for documentation, so a test that loads them reaches nobody.
kind: cluster
name: main
spec: { topology: one-nic }
---
kind: address
tags: ['stage:test']
spec: { address: 198.51.100.80, prefixLength: 24, preferredDirectorId: director-1 }
---
kind: address
spec: { address: '2001:db8::80' }
---
kind: policy
name: web
spec: { scheduler: wrr, persistence: { timeoutSeconds: 600 } }
---
kind: virtual-service
name: shop
spec:
  protocol: tcp
  address: 198.51.100.80
  port: 80
  policy: web
  health: { checks: [{ kind: http, target: /health }] }
realServers:
  - spec: { address: 198.51.100.21, weight: 2 }
  - spec: { address: 198.51.100.22 }
---
kind: virtual-service
name: names
spec: { protocol: udp, address: '2001:db8::80', port: 53, scheduler: sh }
realServers:
  - spec: { address: '2001:db8::21', forwardingMethod: tunneling }
---
kind: virtual-service
name: marked
spec: { kind: firewall-mark, mark: 7, family: ipv4 }
realServers:
  - spec: { address: 198.51.100.23, port: 8080, forwardingMethod: masquerading }
---
kind: virtual-service
name: scripted
spec:
  protocol: tcp
  address: 198.51.100.80
  port: 8000
  health:
    checks:
      - { name: program, kind: program, argv: [/usr/bin/test, -d, /usr], user: daemon }
      - { name: file, kind: file, file: /etc/debian_version }
realServers:
  - spec: { address: 198.51.100.24 }
---
kind: address-provider
name: router
spec: { type: program, program: move-ip, addresses: [203.0.113.7], secret: a password of a release }
---
kind: firewall
name: cluster
spec: { enabled: true, memberNetworks: [198.51.100.1] }
---
kind: firewall-rule
name: node-exporter
spec: { ports: [tcp/9100], sources: [198.51.100.7], roles: [app-server] }
---
kind: director-settings
spec: { timeouts: { tcpSeconds: 700 } }
---
kind: user
name: anna
spec: { role: viewer }
passwordFrom: ANNA_PASSWORD
---
kind: webhook
name: chat
spec: { url: 'https://hooks.example/directorate', severities: [error], enabled: false }
---
kind: address
spec: { address: 198.51.100.81, prefixLength: 24 }
---
kind: address
spec: { address: 198.51.100.53, prefixLength: 24 }
---
kind: certificate-authority
name: spare
spec:
  directoryUrl: https://acme.example/directory
  email: admin@hosting.example
  eabKeyId: kid-1
  eabHmacKey: YSBzZWNyZXQgdGhhdCB0aGUgdHdvIHNpZGVzIHNoYXJl
  enabled: false
---
kind: service-domain
name: panel
spec: { domain: panel.hosting.example, service: panel }
---
kind: service-domain
name: adminer
spec: { domain: db.hosting.example, service: adminer }
---
kind: store
name: main
spec: { nodeId: web-1, sizeBytes: 10737418240 }
---
kind: database-service
name: main
spec: { nodeId: web-1, memoryMegabytes: 128 }
---
kind: plan
name: small
spec: { diskMegabytes: 4096, sites: 3, databases: 3, mailboxes: 10, mailsPerHour: 50 }
---
kind: account
name: acme
spec: { plan: small, email: owner@blog.example, externalId: '4711' }
---
kind: site
name: blog
spec:
  {
    account: acme,
    allowsShell: true,
    domains: [blog.example, www.blog.example],
    store: main,
    quotaBytes: 1073741824,
    virtualIp: 198.51.100.81,
    php: true,
    phpSettings: { memoryLimitMegabytes: 192 },
    limits: { phpWorkers: 2 },
  }
---
kind: site
name: closed
spec: { domains: [closed.example], store: main, virtualIp: 198.51.100.81, state: suspended }
---
kind: redirect
site: blog
name: old-page
spec: { path: /old, target: /, status: 308 }
---
kind: protected-directory
site: blog
name: staff
spec: { path: /staff, user: staff, password: a password of a release }
---
kind: trusted-proxy
name: balancer
spec: { networks: [198.51.100.4], sites: [blog] }
---
kind: upload-account
site: blog
name: deploy
spec: { password: a password of a release, ftps: true }
---
kind: database
site: blog
name: blog_wp
spec: { quotaMegabytes: 100 }
---
kind: database-user
site: blog
name: blog_wp
spec: { password: a password of a release, databases: [blog_wp] }
---
kind: cron-job
site: blog
name: new-year
spec: { schedule: '0 12 1 1 *', command: php html/index.php, timeZone: Europe/Paris }
---
kind: dns-service
name: main
spec:
  addresses: [198.51.100.53]
  nameServers: [ns1.hosting.example, ns2.hosting.example]
  contact: hostmaster@hosting.example
  secondaries: [198.51.100.54]
  keyName: transfer
  keySecret: YSBzZWNyZXQgdGhhdCB0aGUgdHdvIHNpZGVzIHNoYXJl
---
kind: dns-zone
site: blog
name: blog.example
spec:
  dnssec: true
  records: [{ name: shop, type: A, value: 198.51.100.80 }]
---
kind: backup-schedule
name: nightly
spec: { time: '03:00', keptDays: 14 }
---
kind: mail-relay
name: provider
spec: { host: smtp.example, port: 465, encryption: tls, login: hosting, password: a password of a release }
---
kind: mail-service
name: main
spec: { hostName: mail.hosting.example, address: 198.51.100.26, store: main }
---
kind: mail-domain
site: blog
name: blog.example
spec: { acceptsMail: true }
---
kind: mailbox
site: blog
name: info@blog.example
spec: { password: a password of a release, quotaMegabytes: 100 }
---
kind: mail-forwarder
site: blog
name: sales@blog.example
spec: { destinations: [info@blog.example] }
---
kind: sms-settings
spec: { country: GB, keepDays: 3650, validityMinutes: 10080 }
---
kind: sms-account
name: shop
spec: { password: secret, senders: [SHOP], messagesPerDay: 10000 }
---
kind: sms-link
name: provider
spec:
  transport: { kind: smpp, host: 198.51.100.1, port: 2775, systemId: us, password: pw }
  bindsAlone: true
---
kind: sms-link
name: spare
spec:
  transport:
    kind: http
    method: POST
    url: https://sms.example/send
    body: '{"to": "{to}", "text": "{text}"}'
    idPointer: /id
    receipts: { idField: id, stateField: status, delivered: [delivered], failed: [failed], expired: [] }
    receiptKey: 0123456789abcdef0123456789abcdef
---
kind: sms-route
name: all
spec: { links: [{ link: provider }] }
---
kind: sms-keyword
name: stop
spec: { word: STOP, action: { kind: opt-out, text: '' } }
---
kind: sms-block-list
name: complaints
spec: { entries: ['447700900666', '4477009007*'] }
---
kind: sms-group
name: admins
spec: { members: [{ number: '447700900200', name: Anna }] }
---
kind: sms-monitor
name: router
spec: { enabled: false, host: 198.51.100.254, group: admins, checks: [{ kind: tcp, port: 22 }] }
---
kind: redundancy
spec: { outageToleranceSeconds: 30 }
---
kind: redundancy-group
name: office
spec:
  standbyIds: [spare-1]
  identities:
    - { name: mail, nodeId: mail-1, addresses: [198.51.100.25] }
---
kind: sms-pair
name: gateways
spec: { mode: standalone, nodeAId: sms-1, nodeBId: sms-2 }
