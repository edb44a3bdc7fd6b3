# Replicas of the example StandbyService, for the balancer of standby-balancer.yaml. See guide/standby.md.
apiVersion: v1
kind: ServiceAccount
metadata: {name: report}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: report-list-pods}
rules: [{apiGroups: [""], resources: [pods], verbs: [list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: report-list-pods}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: report-list-pods}
subjects: [{kind: ServiceAccount, name: report}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: report}
spec:
  replicas: 3
  # An old pod stops only when a new pod has run for this long. By then, the new pod has joined, and the balancer knows it.
  # Keep it above the time for which your DNS caches an answer, which is usually 30 s.
  minReadySeconds: 40
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector: {matchLabels: {app: report}}
  template:
    metadata:
      labels: {app: report}
      # Safety: a sidecar forwards remote callers from loopback, and they could then send admin commands.
      annotations:
        traffic.sidecar.istio.io/excludeInboundPorts: "7400"
        traffic.sidecar.istio.io/excludeOutboundPorts: "7400"
        config.linkerd.io/skip-inbound-ports: "7400"
        config.linkerd.io/skip-outbound-ports: "7400"
    spec:
      serviceAccountName: report
      # Covers the close (22.5 s), one failover (7 s) and the last replies (5 s). Never set 0, which makes every deletion a forced deletion.
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: report}}
          # Counts only the pods of this version. Otherwise a rollout can leave two of three pods on one node.
          matchLabelKeys: [pod-template-hash]
      # The constraint above switches off the scheduler's default spreading over zones, so this affinity restores it. A second
      # constraint would not do: on nodes without a zone label, the scheduler would then ignore both constraints.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector: {matchLabels: {app: report}}
                matchLabelKeys: [pod-template-hash]
      containers:
        - name: report
          image: registry.example.org/report:1.0.0
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          # The image needs election-kubernetes, and an ENTRYPOINT that starts StandbyService. With IPv6, write [$(POD_IP)].
          args: ["http://$(POD_IP):8080"]
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            # The certificate must name the group in ELECTION_GROUP. guide/kubernetes.md creates the file and its Secret.
            - {name: ELECTION_TLS_CERT, value: /etc/election-tls/cluster.pem}
            # Safety: the selector must match every pod of this Deployment, in all its versions.
            # It should match no other pod, because a pod without a replica blocks a bootstrap.
            - {name: ELECTION_REPLICAS, value: "kubernetes:app=report:7400"}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # A rolling update cannot change the group.
            - {name: ELECTION_GROUP, value: "report.$(POD_NAMESPACE)"}
          resources:
            requests: {cpu: 500m}
            limits: {memory: 1Gi}
          # Do not probe /leader, because standbys that are never ready block a rollout. The service needs no liveness
          # probe for its member, because it exits when that member has stopped.
          readinessProbe:
            tcpSocket: {port: 8080}
            periodSeconds: 5
          volumeMounts:
            # Without subPath, so that a renewed certificate reaches the running pods.
            - {name: tls, mountPath: /etc/election-tls, readOnly: true}
      volumes: [{name: tls, secret: {secretName: report-tls}}]
