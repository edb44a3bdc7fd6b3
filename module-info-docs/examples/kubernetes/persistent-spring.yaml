# Three persistent members in a Spring Boot service. See reference/kubernetes-manifests.md.
apiVersion: v1
kind: Service
metadata: {name: report}
spec:
  clusterIP: None
  # With podManagementPolicy: Parallel, this lets members vote before their pods are ready. Otherwise the first pod would
  # wait for a leader, and the others for that pod. Send HTTP requests through a second service.
  # A restarted pod has a new address, and is unready until the caches of CoreDNS (30 s) and Java (30 s by default) have it.
  publishNotReadyAddresses: true
  selector: {app: report}
  ports: [{port: 7400}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: report}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: report}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: report}
spec:
  serviceName: report
  replicas: 3
  podManagementPolicy: Parallel
  # Only a safety margin. Kubernetes before 1.34 ignores it together with Parallel.
  minReadySeconds: 10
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
      # Covers the draining of requests and the close (1.5 times task-grace, by default 40.5 s).
      # Never set 0: Kubernetes would then start a replacement with the same id while the old pod may still run.
      # A leader hands over on SIGTERM, so do not add a preStop hook with `election resign`, which would go to the
      # leader in another pod.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: report}}
      containers:
        - name: report
          # To repair or scale the cluster, the image must also contain /opt/election/bin/election.
          image: registry.example.org/report:1.0.0
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env:
            # The certificate must name the group "default". guide/kubernetes.md creates the file and its Secret.
            - {name: ELECTION_TLS_CERT, value: /etc/election-tls/cluster.pem}
            - name: ELECTION_ID
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: ELECTION_MEMBERS
              value: report-0=report-0.report:7400,report-1=report-1.report:7400,report-2=report-2.report:7400
            # A blank value overrides election.replicas in application.properties, which a persistent member refuses.
            - {name: ELECTION_REPLICAS, value: " "}
            - {name: ELECTION_BIND, value: "0.0.0.0:7400"}
            - {name: ELECTION_STATE, value: /var/lib/report/election}
            # Keeps fencing tokens rising if the cluster is created again, unless it was once recovered.
            - {name: ELECTION_FIRST_TERM_FROM_CLOCK, value: "true"}
            # Restarts a member that has failed, for example because its disk was full.
            - {name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_LIVENESS_INCLUDE, value: "livenessState,election"}
            # A pod without a vote must be unready, or a rollout or a drain would stop one of the real voters.
            - {name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE, value: "readinessState,electionVote"}
          resources:
            requests: {cpu: 500m}
            limits: {memory: 1Gi}
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: 8080}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: 8080}
            periodSeconds: 5
            timeoutSeconds: 5
          # The timeouts are long, because there is no leader if this probe restarts most pods of an overloaded cluster,
          # and the kubelet delays each further restart by up to five minutes.
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: 8080}
            periodSeconds: 30
            timeoutSeconds: 20
          volumeMounts:
            - {name: state, mountPath: /var/lib/report}
            # Without subPath, so that a renewed certificate reaches the running pods.
            - {name: tls, mountPath: /etc/election-tls, readOnly: true}
      volumes: [{name: tls, secret: {secretName: report-tls}}]
  # An emptyDir does not work, because a pod that returns without its volume has no vote.
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 16Mi}}
