# The generated variations that complete their step, by LESSON/STEP. Any other one that does fails the test.

# These do what the step's instructions ask, so they aren't mistakes.
valid:
  # The task asks for neither a name nor a background container.
  container-or-virtual-machine/beside:
    - docker run --name chat team.local/chat
    - docker run -d team.local/chat
    - docker run -d --name chats team.local/chat
  # Either one adds a container that serves. This image ignores its arguments.
  container-or-virtual-machine/race:
    - docker -c server-b run shop.local/catalog
    - docker -c server-b run shop.local/catalog -d
  # The old container has stopped, and the task asks for neither a name nor a background container.
  build-once-run-anywhere/pack:
    - docker rm shop
    - docker run --name shop -p 8080:8080 shop
    - docker run -d -p 8080:8080 shop
    - docker run -d --name shops -p 8080:8080 shop
  # Running in the foreground also starts the container.
  build-once-run-anywhere/serve:
    - docker -c server run --name shop -p 8080:8080 shop.local/shop:1
  # Running in the foreground also starts the container, and `run` pulls an image that the server lacks.
  build-once-run-anywhere/swap:
    - docker pull shop.local/shop:2
    - docker -c server run --name shop -p 8080:8080 shop.local/shop:2
  # Running in the foreground also starts the container.
  build-once-run-anywhere/lose:
    - docker -c server run --name shop -p 8080:8080 shop.local/shop:2
  # The task asks for neither a name nor a background container. This image ignores its arguments.
  who-repairs-it-at-night/help:
    - docker -c server-b run --name web -p 8080:8080 --restart always shop.local/web:1.4
    - docker -c server-b run --name web -p 8080:8080 --restart always shop.local/web:1.4 -d
    - docker -c server-b run -d -p 8080:8080 --restart always shop.local/web:1.4
    - docker -c server-b run -d -p 8080:8080 --restart always shop.local/web:1.4 --name web
    - docker -c server-b run -d --name webs -p 8080:8080 --restart always shop.local/web:1.4
  # Either copy may go.
  who-repairs-it-at-night/tidy:
    - docker rm -f web
    - docker -c server-b rm -f web
  # Any two nodes will do.
  why-three-not-four/limit:
    - power-off cp-2
  # Any two nodes will do.
  why-three-not-four/grow:
    - power-off cp-2
  # Any change that building A gets times out in the same way, and the simulator ignores the server's port.
  why-three-not-four/ask-a:
    - kubectl --server=cp-1:8080 scale deployment web --replicas=3
    - kubectl --server=cp-1:6443 scale deployment pay --replicas=3
  # The shared address leads to building B too, and the simulator ignores the server's port.
  why-three-not-four/rivals:
    - kubectl scale deployment web --replicas=7
    - kubectl --server=cp-3:8080 scale deployment web --replicas=7
  # Deleting all four pods includes three of them.
  you-only-say-how-many/whack:
    - kubectl delete pod -l app=cart
  # The task doesn't name the container.
  you-only-say-how-many/write:
    - 'spec.template.spec.containers.0.name: ctaalog'
  # The pod's first container is the default.
  two-programs-one-address/move:
    - kubectl exec deploy/web -- curl localhost:9000
  # The task is to choose the address, which both containers share.
  two-programs-one-address/inside:
    - kubectl exec deploy/raffle -- curl localhost:8080
  # The task allows any pod, and names no port.
  two-programs-one-address/stale:
    - kubectl exec deploy/raffle -- curl 10.244.11.2:9000
    - kubectl exec deploy/web -- curl 10.244.11.2:8080
  # The task allows any pod.
  one-name-for-many/eight:
    - 'kubectl exec deploy/pay -- curl -s -H "Connection: close" "http://cart/[1-8]"'
  # The task allows any pod.
  one-name-for-many/kept:
    - kubectl exec deploy/pay -- curl -s "http://cart/[1-8]"
  # The task doesn't name the Ingress, and nginx is the default class.
  the-way-in-from-outside/match:
    - kubectl create ingress prize "--rule=shop.local/cart/win*=page:80"
    - kubectl create ingress pirze --class=nginx "--rule=shop.local/cart/win*=page:80"
  the-way-in-from-outside/exact:
    - kubectl delete ingress prize
    - kubectl create ingress prize --rule=shop.local/cart/win=page:80
    - kubectl create ingress pirze --class=nginx --rule=shop.local/cart/win=page:80
  the-way-in-from-outside/winter:
    - kubectl delete ingress prize
    - kubectl create ingress prize "--rule=shop.local/cart/win*=page:80"
    - kubectl create ingress pirze --class=nginx "--rule=shop.local/cart/win*=page:80"
  # The default target is 80%.
  it-scales-itself/prepare:
    - kubectl autoscale deployment web --min=6 --max=10
  # The task names no minimum.
  it-scales-itself/metric:
    - kubectl autoscale deployment web --memory=50% --max=10
  # The autoscaler exists, CPU is the default metric, and the task names neither a target nor a minimum.
  it-scales-itself/better:
    - kubectl delete hpa web
    - kubectl autoscale deployment web --min=4 --max=10
    - kubectl autoscale deployment web --cpu=50% --max=10
  # Any value that isn't a port breaks the app.
  debug-a-pod/sabotage:
    - kubectl set env deploy/cart PORT=abcs
  # The output includes the cart pods.
  set-requests-and-limits/reason:
    - kubectl describe pods | grep -A2 Last
  # The output includes the cart pod.
  set-requests-and-limits/measure:
    - kubectl top pods
  # The task doesn't name the quota.
  set-requests-and-limits/quota:
    - kubectl create quota shops --hard=requests.cpu=3
  # The output includes the cart pods.
  set-requests-and-limits/missing:
    - kubectl get pods
  # No host gets a response from the ingress controller's address.
  from-ingress-to-gateway/down:
    - curl http://shops.local/
  # A Gateway without routes responds alike for every host.
  from-ingress-to-gateway/knock:
    - curl -i http://203.0.113.100/
  # The name is only an example.
  grant-permissions/bind:
    - kubectl create rolebinding jnu-read --role=pod-reader --user=jun
  # The task doesn't name the binding.
  grant-permissions/cluster-role:
    - kubectl create rolebinding jnu-edit --clusterrole=edit --user=jun -n test
  # The task doesn't name the binding.
  grant-permissions/accident:
    - kubectl create clusterrolebinding jnu-all --clusterrole=edit --user=jun
  # The task doesn't name the binding.
  grant-permissions/revoke:
    - kubectl create rolebinding jnu-edit --clusterrole=edit --user=jun -n test
  # The task doesn't name the binding.
  grant-permissions/rebind:
    - kubectl create rolebinding dpeloyer --role=release --serviceaccount=default:deployer -n test
  # kubectl accepts the singular.
  grant-permissions/account:
    - kubectl auth can-i patch deployment --as system:serviceaccount:default:deployer
  # The task doesn't name the pod.
  the-control-loop/be-the-controller:
    - kubectl run sapre --image=nginx:1.27 --labels=app=web
  # The task allows either zone.
  zones-and-disks/survive:
    - power-off zone/b
