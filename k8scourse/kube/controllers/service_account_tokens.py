"""The token controller, which manages Secrets of type kubernetes.io/service-account-token.

Users create these Secrets and name the ServiceAccount in an annotation. The controller adds a non-expiring token and
deletes the Secret along with the ServiceAccount. Pods use expiring projected tokens instead
(kube/kubelet/service_account_tokens.py).

Source: pkg/controller/serviceaccount/tokens_controller.go
"""

from base64 import b64encode

from k8scourse.kube.apiserver.tokens.claims import legacy_claims
from k8scourse.kube.apiserver.tokens.json_web_token import sign
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.controllers.serviceaccount import ROOT_CERTIFICATE
from k8scourse.kube.machinery.well_known import SERVICE_ACCOUNT_NAME_ANNOTATION, TOKEN_SECRET_TYPE

ACCOUNT_UID_ANNOTATION = "kubernetes.io/service-account.uid"


class ServiceAccountTokenController(Controller):
    """Populates and deletes ServiceAccount token Secrets."""

    name = "serviceaccount-token-controller"
    user = "system:kube-controller-manager"
    resource = "secrets"

    def start(self) -> None:
        """Watch Secrets and service accounts."""
        self.informers.subscribe("secrets", self.name, "secret_changed")
        self.informers.subscribe("serviceaccounts", self.name, "account_changed")

    def secret_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a changed or deleted token Secret."""
        secret = new or old
        if secret is not None and secret.get("type") == TOKEN_SECRET_TYPE:
            self.enqueue((secret["metadata"]["namespace"], secret["metadata"]["name"]))

    def account_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the namespace's token Secrets when a ServiceAccount is deleted."""
        if new is None and old is not None:
            for secret in self.informers.list("secrets", old["metadata"]["namespace"]):
                self.secret_changed(None, secret)

    def sync(self, key: Key) -> None:
        """Populate a token Secret, delete it if its ServiceAccount is missing, or remove stale references to it."""
        secret = self.informers.get("secrets", key[1], key[0])
        if secret is None:
            return self._remove_references(key)
        account = self._account_of(secret)
        # The token is no longer valid.
        if account is None:
            preconditions = {"uid": secret["metadata"]["uid"]}
            self.client.delete("secrets", key[1], key[0], preconditions=preconditions)
        else:
            self._populate(secret, account)

    def _account_of(self, secret: Object) -> Object | None:
        """Return the Secret's ServiceAccount, or None if it was deleted or recreated."""
        annotations = secret["metadata"].get("annotations") or {}
        name, uid = annotations.get(SERVICE_ACCOUNT_NAME_ANNOTATION, ""), annotations.get(ACCOUNT_UID_ANNOTATION)
        account = self.informers.get("serviceaccounts", name, secret["metadata"]["namespace"])
        # A new Secret has no UID annotation yet.
        return account if account is not None and uid in (None, "", account["metadata"]["uid"]) else None

    def _populate(self, secret: Object, account: Object) -> None:
        metadata, data = secret["metadata"], secret.get("data") or {}
        desired = {**data, "ca.crt": _encode_base64(ROOT_CERTIFICATE)}
        desired["namespace"] = data.get("namespace") or _encode_base64(metadata["namespace"])
        desired["token"] = data.get("token") or _encode_base64(sign(legacy_claims(account, secret), self.engine.secret))
        # Skip no-op writes, which would trigger another sync.
        if desired == data:
            return
        own = account["metadata"]
        notes = {SERVICE_ACCOUNT_NAME_ANNOTATION: own["name"], ACCOUNT_UID_ANNOTATION: own["uid"]}
        annotations = {**(metadata.get("annotations") or {}), **notes}
        self.client.update("secrets", {**secret, "metadata": {**metadata, "annotations": annotations}, "data": desired})

    def _remove_references(self, key: Key) -> None:
        """Remove references to a deleted Secret from ServiceAccounts."""
        for account in self.informers.list("serviceaccounts", key[0]):
            listed = account.get("secrets") or ()
            # Accounts of clusters before 1.24 list their token Secrets.
            left = [reference for reference in listed if reference.get("name") != key[1]]
            if len(left) < len(listed):
                rest = {field: value for field, value in account.items() if field != "secrets"}
                self.client.update("serviceaccounts", {**rest, "secrets": left} if left else rest)


def _encode_base64(text: str) -> str:
    return b64encode(text.encode()).decode()
