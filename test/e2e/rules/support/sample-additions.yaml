# Further objects, so that each reference has another object to point to, and each optional part exists once.
kind: address
spec: { address: 198.51.100.82, prefixLength: 24 }
---
kind: address
spec: { address: 198.51.100.83, prefixLength: 24 }
---
kind: policy
name: full
spec:
  scheduler: sh
  persistence: { timeoutSeconds: 300 }
  health: { checks: [{ kind: tcp }], passive: {} }
  pool: { quorum: { weight: 2 }, slowStart: { seconds: 30 }, feedback: {} }
---
kind: virtual-service
name: full
spec:
  protocol: tcp
  address: 198.51.100.82
  port: 5060
  scheduler: sh
  persistence: { timeoutSeconds: 300 }
  health: { checks: [{ kind: tcp, port: 5060 }], passive: {} }
  pool: { quorum: { weight: 2 }, slowStart: { seconds: 30 }, feedback: {} }
realServers:
  - spec: { address: 198.51.100.27, weight: 3, upperThreshold: 5000 }
  - spec: { address: 198.51.100.28, forwardingMethod: tunneling, tunnel: { type: gue, port: 6080 } }
---
kind: virtual-service
name: inheriting
spec: { protocol: tcp, address: 198.51.100.82, port: 25, policy: web }
realServers:
  - spec: { address: 198.51.100.27 }
---
kind: store
name: spare
spec: { nodeId: web-2, sizeBytes: 10737418240 }
---
kind: store
name: outside
spec: { kind: external, servers: [198.51.100.200], path: /export/web }
---
kind: plan
name: large
spec: {}
---
kind: account
name: other
spec: { plan: large }
---
kind: sms-group
name: owners
spec: { members: [{ number: '447700900201' }] }
---
kind: virtual-service
name: ranges
spec: { addresses: [198.51.100.82], ports: [tcp/6000-6010] }
realServers:
  - spec: { address: 198.51.100.27 }
---
kind: database-service
name: outside
spec: { nodeId: web-2, external: { host: 198.51.100.70, user: root, password: a password of a server } }
---
# The walk through the fields looks for the sample of a variant by this name.
kind: sms-link
name: smpp-sample
spec: { transport: { kind: smpp, host: 198.51.100.1, port: 2776, systemId: us, password: pw } }
---
kind: sms-link
name: http-sample
spec:
  transport:
    kind: http
    url: https://sms.example/send
    body: '{"to": "{to}", "text": "{text}"}'
    idPointer: /id
    receipts: { idField: id, stateField: status, delivered: [delivered] }
    receiptKey: 0123456789abcdef0123456789abcdef
---
kind: sms-link
name: modem-sample
spec: { nodeIds: [sms-1], transport: { kind: modem, devices: [{ path: /dev/ttyUSB0 }] } }
---
kind: sms-link
name: loopback-sample
spec: { transport: { kind: loopback } }
