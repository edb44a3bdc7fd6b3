# A pod with the volume of the survivor report-0, for `election recover` while the StatefulSet is scaled to 0. Create one for each
# survivor, run the command with `kubectl exec`, and delete the pod before you scale up. See reference/kubernetes-manifests.md.
apiVersion: v1
kind: Pod
metadata: {name: recover-report-0}
spec:
  terminationGracePeriodSeconds: 1
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: recover
      # The image must contain /opt/election/bin/election.
      image: registry.example.org/report:1.0.0
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      command: [sleep, infinity]
      volumeMounts:
        - {name: state, mountPath: /var/lib/report}
  volumes: [{name: state, persistentVolumeClaim: {claimName: state-report-0}}]
