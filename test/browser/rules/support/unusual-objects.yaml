# Objects with every optional part and with unusual values, so that their forms show every input.
kind: address
tags: ['stage:odd']
spec: { address: 198.51.100.84, prefixLength: 25, description: ' Two  spaces', publicAddress: 203.0.113.84 }
---
kind: address-provider
name: robot
spec: { type: hetzner-robot, login: robot, secret: a password of a robot, addresses: [203.0.113.8] }
---
kind: policy
name: unusual
tags: ['stage:odd']
spec:
  description: All that a policy can say
  scheduler: mh
  schedulerFlags: [mh-port]
  forwardingMethod: masquerading
  persistence: { timeoutSeconds: 77, prefixLength: 24 }
  health: &health
    checks: [{ kind: tcp, name: first, intervalMs: 1250, timeoutMs: 333 }]
    combine: any
    onFailure: remove
    initialState: down
    warmUpMs: 1500
    passive: { maxUnansweredPercent: 70, minConnections: 11, windowSeconds: 12, ejectSeconds: 13 }
  pool:
    quorum: { weight: 5, hysteresis: 2 }
    panicPercent: 9
    slowStart: { seconds: 31, fromPercent: 17 }
    feedback: { minPercent: 26, maxPercent: 160, stepPercent: 11, intervalSeconds: 6 }
    sorryServers:
      - { address: 198.51.100.98, port: 8080, forwardingMethod: masquerading, weight: 4, health: *health }
      - { address: 198.51.100.99, port: 8081, forwardingMethod: masquerading }
---
kind: policy
name: watermarks
spec: { pool: { watermarks: { lowPercent: 30, highPercent: 60 } } }
---
kind: virtual-service
name: unusual
tags: ['stage:odd']
spec:
  protocol: udp
  address: 198.51.100.84
  port: 5060
  onePacket: true
  directorIds: [director-2]
  scheduler: sh
  schedulerFlags: [sh-fallback]
  persistence: { timeoutSeconds: 77, prefixLength: 24, engine: sip }
  health: &health
    checks: [{ kind: sip, name: first, intervalMs: 1250, timeoutMs: 333 }]
    combine: any
    onFailure: remove
    initialState: down
    warmUpMs: 1500
    passive: { maxUnansweredPercent: 70, minConnections: 11, windowSeconds: 12, ejectSeconds: 13 }
  pool:
    watermarks: { lowPercent: 30, highPercent: 60 }
    sorryServers: [{ address: 198.51.100.98, port: 5060, forwardingMethod: masquerading, weight: 4, health: *health }]
realServers:
  - tags: ['stage:odd']
    spec: { address: 198.51.100.29, weight: 7, upperThreshold: 90, lowerThreshold: 40, drainMode: firm }
---
kind: policy
name: checks-1
spec:
  health:
    checks:
      - { name: a, kind: tcp, security: implicit, send: "PING\r\n", expect: PONG, inverse: true, jitterPercent: 0 }
      - { name: b, kind: udp, send: 'hex:00ff', expect: ok }
      - { name: c, kind: icmp, sourceAddress: 198.51.100.11 }
      - name: d
        kind: http
        method: POST
        target: /up?a=1
        host: shop.example
        headers: [{ name: X-Probe, value: 'a: b, c' }]
        body: "line 1\nline 2"
        statuses: [{ from: 200, to: 299 }, { from: 400, to: 404 }]
        redirects: 2
        expect: ok
      - {
          name: e,
          kind: https,
          headers: [{ name: X-Probe, value: a }],
          tls: { verify: true, serverName: shop.example },
        }
      - { name: f, kind: smtp, security: starttls, helloName: probe.example }
      - { name: g, kind: imap, security: implicit, username: probe, password: a password }
---
kind: policy
name: checks-2
spec:
  health:
    checks:
      - { name: a, kind: pop3, security: implicit }
      - { name: b, kind: ftp, security: starttls }
      - { name: c, kind: dns, transport: tcp, queryName: shop.example, queryType: MX, expectRecord: mail }
      - { name: d, kind: ldap, security: starttls, bindDn: 'cn=a,dc=b', password: a password }
      - { name: e, kind: mysql, security: starttls, username: probe, database: shop, query: SELECT 1 }
      - { name: f, kind: postgresql, security: starttls }
---
kind: policy
name: checks-3
spec:
  health:
    checks:
      - { name: a, kind: redis, security: implicit, role: master }
      - { name: b, kind: radius, secret: a secret, username: probe, password: a password, accept: accept }
      - { name: c, kind: sip, uri: 'sip:probe@shop.example', statuses: [{ from: 200, to: 486 }] }
      - { name: d, kind: smpp, security: implicit, systemId: probe, password: pw }
      - { name: e, kind: program, argv: [/usr/bin/test, -d, '/a b, c'], user: daemon }
      - { name: f, kind: file, file: /etc/debian_version, expect: '1' }
---
kind: director-settings
spec:
  failover: { isEnabled: true, routerId: 77, advertMilliseconds: 250 }
  sync: [{ state: master, interface: eth0, syncId: 3, port: 8849, ttl: 2, maxLength: 1400, group: 224.0.0.82 }]
---
kind: store
name: unusual
tags: ['stage:odd']
spec: { nodeId: web-2, sizeBytes: 1300000000, description: Not a whole number of GiB }
---
kind: store
name: disk
spec: { nodeId: web-2, device: /dev/vdb }
---
kind: site
name: unusual
tags: ['stage:odd']
spec:
  description: Every setting
  domains: [unusual.example, '*.unusual.example']
  store: main
  quotaBytes: 123456789
  quotaFiles: 7777
  virtualIp: 198.51.100.81
  php: true
  documentRoot: html/public
  phpSettings: { timeLimitSeconds: 77, displayErrors: true, openBasedir: false }
  limits: { cpuPercent: 0, mailsPerHour: 0 }
  requestSettings: { canonicalHost: unusual.example, fallbackPage: /app.php, notFoundPage: /404.html }
---
kind: dns-zone
site: unusual
name: unusual.example
spec:
  records: [{ name: a, type: TXT, ttl: 77, value: 'one, two' }, { name: b, type: A, value: 198.51.100.80 }]
---
kind: sms-account
name: unusual
spec:
  password: secret
  enabled: false
  callback: { url: 'https://shop.example/receipts', secret: a secret for receipts }
  compatibleApis: [ozeki, kannel]
---
kind: sms-link
name: unusual-smpp
spec:
  cost: 0.0125
  transport:
    kind: smpp
    host: 198.51.100.1
    port: 2777
    systemId: us
    password: pw
    refusedStatuses: [11, 1025]
    sourceTon: 0
    parameters: [{ tag: 5120, hex: '0102' }]
---
kind: sms-link
name: unusual-http
spec:
  transport:
    kind: http
    url: https://sms.example/send
    headers: [{ name: X-Client, value: hosting }]
    body: '{"to": "{to}", "text": "{text}"}'
---
kind: sms-link
name: unusual-modem
spec:
  nodeIds: [sms-2]
  transport: { kind: modem, devices: [{ path: /dev/ttyUSB2, pin: '1234' }, { path: /dev/ttyUSB3, pin: '5678' }] }
---
kind: sms-link
name: unusual-loopback
spec: { transport: { kind: loopback, delayMs: 77 } }
---
kind: sms-route
name: unusual
spec: { prefixes: ['44'], choice: weighted, links: [{ link: spare, weight: 3 }, { link: provider, weight: 0 }] }
---
kind: sms-keyword
name: post
spec: { word: INFO, action: { kind: post, url: 'https://shop.example/sms', secret: a secret for replies } }
---
kind: sms-keyword
name: mail
spec: { word: HELP, action: { kind: mail, to: help@blog.example } }
---
kind: sms-pair
name: gateways
spec: { mode: primary, address: 198.51.100.45, nodeAId: sms-1, nodeBId: sms-2, stableSeconds: 77 }
---
kind: redundancy
spec: { drill: { weekday: monday, hourUtc: 0 } }
---
kind: redundancy-group
name: office
spec:
  fallback: automatic
  standbyIds: [spare-1]
  identities:
    - name: mail
      nodeId: mail-1
      addresses: [198.51.100.25]
      directories: [mail]
      syncMinutes: 7
      health: { checks: [{ kind: tcp, port: 25 }, { kind: tcp, name: imap, port: 143 }], combine: any, warmUpMs: 1500 }
    - { name: fax, nodeId: spare-2, addresses: [198.51.100.35], priority: 0 }
---
kind: user
name: carl
spec: { role: customer, email: carl@blog.example }
passwordFrom: ANNA_PASSWORD
