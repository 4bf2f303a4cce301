---
kind: cluster
name: main
spec:
  topology: one-nic
  quorumIp: null
  minHealthyNodes: null
---
kind: address-provider
name: router
spec:
  type: program
  addresses:
    - 203.0.113.7
  program: move-ip
---
kind: address
tags:
  - stage:test
spec:
  address: 198.51.100.80
  prefixLength: 24
  preferredDirectorId: director-1
---
kind: address
spec:
  address: 2001:db8::80
  prefixLength: 128
---
kind: address
spec:
  address: 198.51.100.81
  prefixLength: 24
---
kind: address
spec:
  address: 198.51.100.53
  prefixLength: 24
---
kind: policy
name: default
spec:
  description: What services use that name no policy.
  scheduler: wlc
---
kind: policy
name: web
spec:
  scheduler: wrr
  persistence:
    engine: null
    prefixLength: null
    timeoutSeconds: 600
---
kind: director-settings
spec:
  timeouts:
    tcpSeconds: 700
---
kind: virtual-service
name: dns-tcp-198-51-100-53
tags:
  - for:dns
spec:
  protocol: tcp
  address: 198.51.100.53
  port: 53
  onePacket: false
  enabled: true
  health:
    checks:
      - fall: 3
        kind: dns
        name: check
        path: real-server
        port: null
        rise: 2
        queryName: health.directorate.invalid
        queryType: TXT
        timeoutMs: 1000
        transport: tcp
        intervalMs: 2000
        expectRecord: serving
        jitterPercent: 10
        sourceAddress: null
    combine: all
    passive: null
    warmUpMs: 0
    onFailure: auto
    initialState: first-result
realServers:
  - spec:
      address: 198.51.100.31
      port: 53
      forwardingMethod: direct-routing
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      nodeId: web-1
---
kind: virtual-service
name: dns-udp-198-51-100-53
tags:
  - for:dns
spec:
  protocol: udp
  address: 198.51.100.53
  port: 53
  onePacket: true
  enabled: true
  health:
    checks:
      - fall: 3
        kind: dns
        name: check
        path: real-server
        port: null
        rise: 2
        queryName: health.directorate.invalid
        queryType: TXT
        timeoutMs: 1000
        transport: udp
        intervalMs: 2000
        expectRecord: serving
        jitterPercent: 10
        sourceAddress: null
    combine: all
    passive: null
    warmUpMs: 0
    onFailure: auto
    initialState: first-result
realServers:
  - spec:
      address: 198.51.100.31
      port: 53
      forwardingMethod: direct-routing
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      nodeId: web-1
---
kind: virtual-service
name: ftps-198-51-100-81
tags:
  - for:upload-accounts
spec:
  addresses:
    - 198.51.100.81
  ports:
    - tcp/21
    - tcp/50000-50999
  persistence:
    engine: null
    prefixLength: 32
    timeoutSeconds: 600
  onePacket: false
  enabled: true
  health:
    checks:
      - tls:
          ca: null
          key: null
          verify: false
          serverName: null
          certificate: null
        fall: 3
        kind: ftp
        name: check
        path: real-server
        port: 21
        rise: 2
        password: null
        security: none
        username: null
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
      - body: null
        fall: 3
        host: null
        kind: http
        name: health-page
        path: real-server
        port: 80
        rise: 2
        expect: null
        method: GET
        target: /.well-known/directorate/health
        headers: []
        inverse: false
        statuses:
          - to: 200
            from: 200
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
    combine: all
    passive: null
    warmUpMs: 0
    onFailure: auto
    initialState: first-result
realServers:
  - spec:
      address: 198.51.100.31
      port: 0
      forwardingMethod: direct-routing
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      nodeId: web-1
---
kind: virtual-service
name: marked
spec:
  kind: firewall-mark
  family: ipv4
  mark: 7
  onePacket: false
  enabled: true
realServers:
  - spec:
      address: 198.51.100.23
      port: 8080
      forwardingMethod: masquerading
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
---
kind: virtual-service
name: names
spec:
  protocol: udp
  address: 2001:db8::80
  port: 53
  scheduler: sh
  onePacket: false
  enabled: true
realServers:
  - spec:
      address: 2001:db8::21
      port: 53
      forwardingMethod: tunneling
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      checkPath: virtual-service
---
kind: virtual-service
name: scripted
spec:
  protocol: tcp
  address: 198.51.100.80
  port: 8000
  onePacket: false
  enabled: true
  health:
    checks:
      - argv:
          - /usr/bin/test
          - -d
          - /usr
        fall: 3
        kind: program
        name: program
        path: real-server
        port: null
        rise: 2
        user: daemon
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
      - fall: 3
        file: /etc/debian_version
        kind: file
        name: file
        path: real-server
        port: null
        rise: 2
        expect: null
        inverse: false
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
    combine: all
    passive: null
    warmUpMs: 0
    onFailure: auto
    initialState: first-result
realServers:
  - spec:
      address: 198.51.100.24
      port: 8000
      forwardingMethod: direct-routing
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      checkPath: virtual-service
---
kind: virtual-service
name: sftp-198-51-100-81
tags:
  - for:upload-accounts
spec:
  protocol: tcp
  address: 198.51.100.81
  port: 2222
  persistence:
    engine: null
    prefixLength: 32
    timeoutSeconds: 600
  onePacket: false
  enabled: true
  health:
    checks:
      - tls:
          ca: null
          key: null
          verify: false
          serverName: null
          certificate: null
        fall: 3
        kind: tcp
        name: check
        path: real-server
        port: null
        rise: 2
        send: null
        expect: ^SSH-
        inverse: false
        security: none
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
      - body: null
        fall: 3
        host: null
        kind: http
        name: health-page
        path: real-server
        port: 80
        rise: 2
        expect: null
        method: GET
        target: /.well-known/directorate/health
        headers: []
        inverse: false
        statuses:
          - to: 200
            from: 200
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
    combine: all
    passive: null
    warmUpMs: 0
    onFailure: auto
    initialState: first-result
realServers:
  - spec:
      address: 198.51.100.31
      port: 2222
      forwardingMethod: direct-routing
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      nodeId: web-1
---
kind: virtual-service
name: shop
spec:
  protocol: tcp
  address: 198.51.100.80
  port: 80
  onePacket: false
  enabled: true
  health:
    checks:
      - body: null
        fall: 3
        host: null
        kind: http
        name: check
        path: real-server
        port: null
        rise: 2
        expect: null
        method: GET
        target: /health
        headers: []
        inverse: false
        statuses:
          - to: 399
            from: 200
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
    combine: all
    passive: null
    warmUpMs: 0
    onFailure: auto
    initialState: first-result
  policy: web
realServers:
  - spec:
      address: 198.51.100.21
      port: 80
      forwardingMethod: direct-routing
      weight: 2
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      checkPath: virtual-service
  - spec:
      address: 198.51.100.22
      port: 80
      forwardingMethod: direct-routing
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      checkPath: virtual-service
---
kind: virtual-service
name: ssh-198-51-100-81
tags:
  - for:upload-accounts
spec:
  protocol: tcp
  address: 198.51.100.81
  port: 2223
  persistence:
    engine: null
    prefixLength: 32
    timeoutSeconds: 600
  onePacket: false
  enabled: true
  health:
    checks:
      - tls:
          ca: null
          key: null
          verify: false
          serverName: null
          certificate: null
        fall: 3
        kind: tcp
        name: check
        path: real-server
        port: null
        rise: 2
        send: null
        expect: ^SSH-
        inverse: false
        security: none
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
      - body: null
        fall: 3
        host: null
        kind: http
        name: health-page
        path: real-server
        port: 80
        rise: 2
        expect: null
        method: GET
        target: /.well-known/directorate/health
        headers: []
        inverse: false
        statuses:
          - to: 200
            from: 200
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
    combine: all
    passive: null
    warmUpMs: 0
    onFailure: auto
    initialState: first-result
realServers:
  - spec:
      address: 198.51.100.31
      port: 2223
      forwardingMethod: direct-routing
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      nodeId: web-1
---
kind: virtual-service
name: web-198-51-100-81
spec:
  addresses:
    - 198.51.100.81
  ports:
    - tcp/80
    - tcp/443
  persistence:
    engine: null
    prefixLength: 32
    timeoutSeconds: 300
  onePacket: false
  enabled: true
  health:
    checks:
      - body: null
        fall: 3
        host: null
        kind: http
        name: check
        path: real-server
        port: 80
        rise: 2
        expect: null
        method: GET
        target: /.well-known/directorate/health
        headers: []
        inverse: false
        statuses:
          - to: 200
            from: 200
        timeoutMs: 1000
        intervalMs: 2000
        jitterPercent: 10
        sourceAddress: null
    combine: all
    passive: null
    warmUpMs: 0
    onFailure: auto
    initialState: first-result
realServers:
  - spec:
      address: 198.51.100.31
      port: 0
      forwardingMethod: direct-routing
      weight: 1
      upperThreshold: 0
      lowerThreshold: 0
      adminState: enabled
      drainMode: graceful
      nodeId: web-1
---
kind: certificate-authority
name: spare
spec:
  directoryUrl: https://acme.example/directory
  email: admin@hosting.example
  priority: 100
  eabKeyId: kid-1
  maxNames: 100
  ordersPerThreeHours: 0
  certificatesPerDomain: 0
  validationPort: 80
  enabled: false
---
kind: service-domain
name: adminer
spec:
  domain: db.hosting.example
  service: adminer
---
kind: service-domain
name: panel
spec:
  domain: panel.hosting.example
  service: panel
---
kind: store
name: main
spec:
  kind: machine
  sizeBytes: 10737418240
  nodeId: web-1
  isDefault: true
---
kind: database-service
name: main
spec:
  port: 7406
  nodeId: web-1
  acceptsDataLoss: false
  memoryMegabytes: 128
---
kind: plan
name: small
spec:
  diskMegabytes: 4096
  sites: 3
  databases: 3
  mailboxes: 10
  mailsPerHour: 50
  trafficMegabytes: null
  domains: null
  mailDomains: null
  mailForwarders: null
  uploadAccounts: null
  cronJobs: null
  memoryMegabytes: null
  cpuPercent: null
  processes: null
  phpWorkers: null
---
kind: account
name: acme
spec:
  plan: small
  email: owner@blog.example
  externalId: "4711"
  state: active
---
kind: site
name: blog
spec:
  domains:
    - blog.example
  account: acme
  store: main
  quotaBytes: 1073741824
  quotaFiles: 0
  virtualIp: 198.51.100.81
  php: true
  usesApache: false
  phpSettings:
    memoryLimitMegabytes: 192
  limits:
    memoryMegabytes: 2048
    cpuPercent: 0
    processes: 256
    phpWorkers: 2
    mailsPerHour: 50
    databaseMegabytes: 5120
    databaseConnections: 200
  requestSettings:
    canonicalHost: null
    indexOrder: php-first
    fallbackPage: null
    forbiddenPage: null
    notFoundPage: null
    serverErrorPage: null
  state: active
  keepsFilesOpen: false
  usesPageCache: false
  cachesLinks: true
  allowsShell: true
  automaticHttps: enabled
---
kind: site
name: closed
spec:
  domains:
    - closed.example
  store: main
  quotaBytes: 0
  quotaFiles: 0
  virtualIp: 198.51.100.81
  php: true
  usesApache: false
  phpSettings: {}
  limits:
    memoryMegabytes: 2048
    cpuPercent: 0
    processes: 256
    phpWorkers: 16
    mailsPerHour: 100
    databaseMegabytes: 5120
    databaseConnections: 200
  requestSettings:
    canonicalHost: null
    indexOrder: php-first
    fallbackPage: null
    forbiddenPage: null
    notFoundPage: null
    serverErrorPage: null
  state: suspended
  keepsFilesOpen: false
  usesPageCache: false
  cachesLinks: true
  allowsShell: false
  automaticHttps: enabled
---
kind: trusted-proxy
name: balancer
spec:
  type: header
  networks:
    - 198.51.100.4
  sites:
    - blog
  schemeHeader: X-Forwarded-Proto
---
kind: upload-account
name: deploy
site: blog
spec:
  ftps: true
---
kind: database
name: blog_wp
site: blog
spec:
  service: main
  quotaMegabytes: 100
---
kind: database-user
name: blog_wp
site: blog
spec:
  databases:
    - blog_wp
  access: read-write
---
kind: cron-job
name: new-year
site: blog
spec:
  schedule: 0 12 1 1 *
  command: php html/index.php
  timeZone: Europe/Paris
  timeLimitSeconds: 3600
  enabled: true
---
kind: redirect
name: old-page
site: blog
spec:
  path: /old
  target: /
  status: 308
  isPrefix: false
  keepsPath: true
  keepsQuery: true
---
kind: protected-directory
name: staff
site: blog
spec:
  path: /staff
  user: staff
---
kind: dns-service
name: main
spec:
  addresses:
    - 198.51.100.53
  nameServers:
    - ns1.hosting.example
    - ns2.hosting.example
  contact: hostmaster@hosting.example
  secondaries:
    - 198.51.100.54
  keyName: transfer
---
kind: dns-zone
name: blog.example
site: blog
spec:
  domain: blog.example
  records:
    - ttl: 3600
      name: shop
      type: A
      value: 198.51.100.80
  dnssec: true
---
kind: backup-schedule
name: nightly
spec:
  time: 03:00
  keptDays: 14
  keptWeeks: 0
  keptMonths: 0
---
kind: mail-relay
name: provider
spec:
  host: smtp.example
  port: 465
  encryption: tls
  login: hosting
---
kind: mail-service
name: main
spec:
  hostName: mail.hosting.example
  address: 198.51.100.26
  store: main
---
kind: mail-domain
name: blog.example
site: blog
spec:
  acceptsMail: true
---
kind: mailbox
name: info@blog.example
site: blog
spec:
  quotaMegabytes: 100
  recipientsPerHour: 100
  layout: dots
---
kind: mail-forwarder
name: sales@blog.example
site: blog
spec:
  destinations:
    - info@blog.example
---
kind: sms-settings
spec:
  doubt:
    bulk: await-receipt
    normal: await-receipt
    urgent: resend
  country: GB
  keepDays: 3650
  validityMinutes: 10080
  simplifiesPunctuation: true
---
kind: sms-account
name: shop
spec:
  class: normal
  enabled: true
  senders:
    - SHOP
  mostBinds: 4
  messagesPerDay: 10000
---
kind: sms-link
name: provider
spec:
  cost: 0
  enabled: true
  takeover: automatic
  transport:
    tls: false
    host: 198.51.100.1
    kind: smpp
    mode: transceiver
    port: 2775
    binds: 1
    idForm: auto
    window: 10
    systemId: us
    systemType: ""
  bindsAlone: true
---
kind: sms-link
name: spare
spec:
  cost: 0
  enabled: true
  takeover: automatic
  transport:
    url: https://sms.example/send
    body: '{"to": "{to}", "text": "{text}"}'
    kind: http
    method: POST
    window: 10
    headers: []
    receipts:
      failed:
        - failed
      expired: []
      idField: id
      delivered:
        - delivered
      stateField: status
    idPointer: /id
---
kind: sms-route
name: all
spec:
  order: 10
  choice: order
  links:
    - link: provider
      weight: 1
---
kind: sms-keyword
name: stop
spec:
  word: STOP
  order: 10
  action:
    kind: opt-out
    text: ""
---
kind: sms-block-list
name: complaints
spec:
  entries:
    - "447700900666"
    - 4477009007*
---
kind: sms-group
name: admins
spec:
  members:
    - name: Anna
      number: "+447700900200"
---
kind: sms-monitor
name: router
spec:
  host: 198.51.100.254
  checks:
    - tls:
        verify: false
      fall: 3
      kind: tcp
      name: check
      path: real-server
      port: 22
      rise: 2
      inverse: false
      security: none
      timeoutMs: 1000
      intervalMs: 2000
      jitterPercent: 10
  sender: Directorate
  enabled: false
  group: admins
---
kind: redundancy
spec:
  outageToleranceSeconds: 30
---
kind: redundancy-group
name: office
spec:
  identities:
    - name: mail
      nodeId: mail-1
      addresses:
        - 198.51.100.25/24
      services: []
      priority: 100
  standbyIds:
    - spare-1
  fallback: manual
  stableSeconds: 60
  minimumHoldSeconds: 300
  isPreloaded: false
  spreadsOverSurvivors: false
---
kind: sms-pair
name: gateways
spec:
  mode: standalone
  nodeAId: sms-1
  nodeBId: sms-2
  stableSeconds: 60
---
kind: firewall-rule
name: node-exporter
spec:
  action: allow
  ports:
    - tcp/9100
  sources:
    - 198.51.100.7
  roles:
    - app-server
---
kind: firewall
name: cluster
spec:
  enabled: true
  memberNetworks:
    - 198.51.100.1
---
kind: webhook
name: chat
spec:
  url: https://hooks.example/directorate
  severities:
    - error
  enabled: false
---
kind: user
name: admin
spec:
  displayName: Administrator
  role: admin
  enabled: true
---
kind: user
name: anna
spec:
  role: viewer
  enabled: true
---
kind: user
name: automation
tags:
  - automation
spec:
  displayName: A program on the manager
  role: admin
  enabled: true
