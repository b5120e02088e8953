# A cluster of three nodes for Kubernetes 1.28 or later. Replace the image, then run this, with your namespace in place of "default":
#   balsa setup --admin anna balsa-{1,2,3}.balsa-nodes.default.svc.cluster.local
#   for id in 1 2 3; do kubectl create secret generic balsa-$id --from-file balsa-setup/node-$id; done
#   kubectl apply -f kubernetes.yaml
# docs/operate/operating.md explains how to upgrade it and how to add nodes.

# The names of the nodes, such as balsa-1.balsa-nodes. They must lead to nodes that are not ready, because nodes become ready together.
apiVersion: v1
kind: Service
metadata:
  name: balsa-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: balsa
  ports:
    - name: peers
      port: 7400
    - name: clients
      port: 7401
    - name: monitoring
      port: 7402
---
# For clients. Any node tells them the address of the leader.
apiVersion: v1
kind: Service
metadata:
  name: balsa
spec:
  selector:
    app.kubernetes.io/name: balsa
  ports:
    - name: clients
      port: 7401
---
# When machines are drained, a majority of the nodes continues.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: balsa
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: balsa
---
# Besides a certificate, a client needs the label balsa-client. Only nodes reach the port for members.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: balsa
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: balsa
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 7400
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: balsa
    - ports:
        - port: 7401
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: balsa
        - podSelector:
            matchLabels:
              balsa-client: "true"
    - ports:
        - port: 7402
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: balsa
spec:
  serviceName: balsa-nodes
  replicas: 3
  # The ids of nodes begin with 1, so the first pod is balsa-1.
  ordinals:
    start: 1
  # No node becomes ready alone, so all must start together. Updates still replace one pod at a time, and wait until it is ready.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: balsa
  template:
    metadata:
      labels:
        app.kubernetes.io/name: balsa
    spec:
      containers:
        - name: balsa
          image: registry.example.com/balsa:1
          args:
            - --config=/etc/balsa/node-$(NODE_ID)/node.properties
            # This includes localhost, to which kubectl port-forward connects.
            - --set=bind=0.0.0.0
          env:
            - name: NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            # Commands in the pod use the node's own certificate.
            - name: BALSA_AT
              value: /etc/balsa/node-$(NODE_ID)/node.properties
            - name: BALSA_TLS
              value: $(BALSA_AT)
          ports:
            - name: peers
              containerPort: 7400
            - name: clients
              containerPort: 7401
            - name: monitoring
              containerPort: 7402
          # A node with much data needs some time before it opens its ports.
          startupProbe:
            httpGet:
              path: /livez
              port: monitoring
            periodSeconds: 2
            failureThreshold: 900
          livenessProbe:
            httpGet:
              path: /livez
              port: monitoring
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: monitoring
            periodSeconds: 2
            timeoutSeconds: 2
          # The memory limits the data, so give all nodes the same. The leader rejects writes before the limit is reached.
          # With less than twice the data, a node may pause during a snapshot or a backup; see docs/operate/production.md.
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/balsa
            - name: backups
              mountPath: /backups
            - {name: node-1, mountPath: /etc/balsa/node-1}
            - {name: node-2, mountPath: /etc/balsa/node-2}
            - {name: node-3, mountPath: /etc/balsa/node-3}
      volumes:
        # A backup waits here until it is copied away, so that it cannot fill the data volume. The folder ends with its pod.
        - name: backups
          emptyDir: {}
        # A StatefulSet cannot choose a secret by the number of the pod. For a further node, add a line here and in volumeMounts.
        - {name: node-1, secret: {secretName: balsa-1, defaultMode: 0440}}
        - {name: node-2, secret: {secretName: balsa-2, defaultMode: 0440}}
        - {name: node-3, secret: {secretName: balsa-3, defaultMode: 0440}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 7400
        runAsGroup: 7400
        fsGroup: 7400
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      # On SIGTERM, a node transfers its leadership and stops.
      terminationGracePeriodSeconds: 60
      # Each node needs a machine of its own, and if possible a zone of its own.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: balsa
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: balsa
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
