# Your own clusters, for the simulated OCP. Copy this file and edit it. Moveout never contacts these addresses.
# IDs, zones, ports and host names (accounts-1, accounts-2, ...) are derived. Every password is example-sys.
# docs/tutorial.md lists the other fields, under "Custom inventory".
clusters:
  # A name and the servers' addresses are enough.
  - name: accounts
    servers: [10.30.1.11, 10.30.1.12, 10.30.1.13]

  # A primary cannot move out before its standby.
  - name: orders
    servers: [10.30.2.11, 10.30.2.12, 10.30.2.13]
  - name: orders_dr
    standbyOf: orders
    servers: [10.30.3.11, 10.30.3.12, 10.30.3.13]

  # These two share the host 10.30.4.13. No OCP can take the second over while it is stopped.
  - name: reporting
    servers: [10.30.4.11, 10.30.4.12, 10.30.4.13]
  - name: archive
    status: STOPPED
    servers: [10.30.4.13, 10.30.5.11, 10.30.5.12]

  # Applications reach this one through the OBProxy below.
  - name: checkout
    servers: [10.30.6.11, 10.30.6.12, 10.30.6.13]

# An OBProxy may run on a host of its own, as here, or on a cluster's. Moveout tells you when to move it.
proxyClusters:
  - name: gateway
    servers: [10.30.6.21]
    serves: [checkout]

# List a host only to say more about it. This one also runs OMS, so it stays in the old OCP.
hosts:
  - innerIpAddress: 10.30.4.11
    services: [{ type: OMS, name: oms_exports }]
