"""The credentials in an export are masked, and everything else stays as it was written."""

import json
import re
from base64 import b64encode

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.cluster.credentials.private_files import Private, why_private
from k8scourse.cluster.credentials.screening import screen
from k8scourse.host.workspace import MemoryWorkspace
from tests.support.exports import as_file, exported, sample_listing

WORD = "madeup-7311"
ENCODED = b64encode(WORD.encode()).decode()
PEM = "-----BEGIN {0}-----\nbWFkZXVwODQyMg\n-----END {0}-----\n".format("RSA PRIVATE KEY")
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n"


def masked(path: str, text: str) -> str:
    return screen([], {path: text}).texts[path]


@pytest.mark.parametrize(
    ("path", "text", "reason"),
    [
        ("certs/server.pem", PEM, Private.KEY),
        ("notes.txt", PEM, Private.KEY),
        ("id_ed25519", "", Private.KEY),
        ("store.p12", "", Private.KEY),
        (".aws/credentials", "[default]", Private.KEY),
        ("robot.json", '{"type": "service_account"}', Private.KEY),
        ("prod.yaml", "clusters:\n- cluster: {server: a}\nusers: []\n", Private.KUBECONFIG),
        ("prod", '{"clusters": [{"cluster": {"server": "a"}}], "users": []}', Private.KUBECONFIG),
        ("terraform.tfstate.backup", "", Private.STATE),
        ("old.json", '{\n"version": 4,\n"terraform_version": "1.9"}', Private.STATE),
        ("out.txt", "items:\n- metadata:\n    uid: 7f3a\n", Private.EXPORT),
    ],
)
def test_a_private_file_is_recognized(path: str, text: str, reason: Private) -> None:
    assert why_private(path, text) is reason


@pytest.mark.parametrize(
    ("path", "template"),
    [
        (".env", "# Ours\nexport ANYTHING='{}' # note\n#OLD={}\nPORT=8080\nDB_HOST=db\n"),
        ("prod.env", "DATABASE_URL=postgres://app:{}@db.corp.example:5432/shop\r\n"),
        (".env", "HOOK=https://chat.example/{}\n"),
        ("a.yaml", SECRET + "stringData:\n  anything: {} # ours\n"),
        ("a.yaml", SECRET + "stringData:\n  url: redis://:{}@redis:6379\n  a: |\n    {}\n"),
        ("a.yaml", "env:\n- value: {}\n  name: PGPASSWORD\n- {name: STRIPE_KEY, value: {}}\n"),
        ("a.yaml", "args: [--token, {}, --api-key={}, --port, '80']\n"),
        ("a.yaml", "command: [redis-server, --requirepass, {}]\n"),
        ("a.yaml", "command:\n- sh\n- -c\n- |\n  mysql -u root -p{} shop\n  curl -u a:{} http://web\n"),
        ("a.yaml", "httpHeaders: [{name: X-Api-Key, value: {}}]\n# password: {}\n"),
        ("a.yaml", "data:\n  app.ini: |\n    [db]\n    password = {}\n\n    host = db\nkind: ConfigMap\n"),
        (
            "a.yaml",
            "data:\n  app.yaml: |\n    db:\n      pass: {}\n  redis.conf: requirepass {}\n",
        ),
        (
            "values.yaml",
            'auth:\n  rootPassword: &p "{}"\n  again: *p\nsecrets:\n  stripe: {}\n',
        ),
        (
            "templates/a.yaml",
            "{{- if .Values.a }}\n" + SECRET + "stringData:\n  a: {}\n  b: {{ .Values.b }}\n{{- end }}\n",
        ),
        ("a.yaml", SECRET + "stringData:\n  a: {}\n [\n"),
        ("a.json", '{\n\t"ü😀": 1,\n\t"db": "Server=db;Password={};Port=1"\n}'),
        ("compose.yaml", "environment:\n- DB_PASSWORD={}\n- API_TOKEN=${API_TOKEN:-{}}\n"),
        ("Dockerfile", "FROM nginx\nENV API_TOKEN {}\nARG DB_PASS={}\n"),
        ("up.sh", "kubectl create secret generic a \\\n  --from-literal=b={}\n"),
        ("up.sh", "curl -H 'Authorization: Bearer {}' a?token={}&b=1\n"),
        ("a.yaml", 'env:\n- {name: SENTRY_DSN, value: "https://{}@sentry/1"}\n'),
        ("a.yaml", "env:\n- name: ALERT_WEBHOOK_URL\n  value: https://chat.example/{}\n"),
        ("up.sh", "psql --password {}; DB_PASSWORD={} ./start\n"),
        ("patch.yaml", "- {op: replace, path: /stringData/password, value: {}}\n"),
        ("README.md", "Token: ask Ann.\nPassword: {}\n"),
        ("settings.xml", "<password>{}</password>"),
    ],
)
def test_only_the_credential_is_replaced(path: str, template: str) -> None:
    # Each place is also tried alone, because a password that was found once is masked everywhere.
    parts = template.split("{}")
    for index in range(1, len(parts)):
        text = "masked-0".join(parts[:index]) + WORD + "masked-0".join(parts[index:])
        result = masked(path, text)
        assert re.sub(r"masked-\d", "{}", result) == template
        assert masked(path, result) == result


@pytest.mark.parametrize(
    "text",
    [
        "env:\n- name: PASSWORD\n  valueFrom: {secretKeyRef: {name: db, key: password}}\n",
        "env: [{name: TOKEN_TTL, value: '3600'}, {name: PASSWORD_FILE, value: /run/a}, {name: PASS, value: $(OTHER)}]",
        "automountServiceAccountToken: false\ntopologyKey: zone\ntolerations: [{key: gpu, value: a}]\n",
        "volumes: [{secret: {secretName: tls, defaultMode: 4200}}]\nimagePullSecrets: [{name: registry}]\n",
        "hard: {secrets: '200'}\npasswordFromEnv: REDIS_PASSWORD\n",
        'run: kubectl create secret generic a --from-literal "b=$(openssl rand -hex 16)"',
        "existingSecret: db\ntlsSecret: web-tls\nname: web-tls\n",
        "annotations: {nginx.ingress.kubernetes.io/auth-secret: basic, checksum/secret: 0a1b}\n",
        "image: corp.example/token-service:2\nargs: [--auth, 'http://auth:8080/check', 'auth:8080']\n",
        "message: 'failed to fetch anonymous token: unexpected status: 401'\n",
        "kind: ExternalSecret\nspec: {data: [{secretKey: db-pass}]}\n",
        "annotations: {vault.hashicorp.com/agent-inject-secret-db: database/creds/shop}\n",
        "message: 'invalid token: expired; retrying'\nauth: 1\n",
        "message: |\n  error: login failed\n  invalid token: has expired\n",
        "conf: |\n  location / {\n    proxy_pass http://web:80/api;\n  }\n",
    ],
)
def test_references_addresses_and_messages_stay(text: str) -> None:
    assert masked("a.yaml", text) == text


SERVICE = {"kind": "Service", "metadata": {"name": "auth", "namespace": "shop"}}


def masked_setting(name: str, value: str) -> list[str]:
    """Return what becomes of a variable, an argument, and an entry of a ConfigMap and of a Secret."""
    container = {"env": [{"name": name, "value": value}], "args": [f"--{name}={value}"]}
    stores = [{"kind": "ConfigMap", "data": {name: value}}, {"kind": "Secret", "stringData": {name: value}}]
    _, container, config_map, secret = screen([SERVICE, container, *stores]).objects
    argument = container["args"][0].partition("=")[2]
    return [container["env"][0]["value"], argument, config_map["data"][name], secret["stringData"][name]]


@pytest.mark.parametrize("name", ["PASSWORD_RESET_SERVICE", "TOKEN_UPSTREAM", "AUTH"])
@pytest.mark.parametrize("value", ["auth", "auth:8080", "auth.shop", "auth.shop.svc.cluster.local:80"])
def test_a_value_that_names_an_exported_service_stays(name: str, value: str) -> None:
    assert masked_setting(name, value) == [value] * 4


@pytest.mark.parametrize(
    ("name", "value"), [("TOKEN_UPSTREAM", "other"), ("AUTH", f"auth:{WORD}"), ("PASSWORD", "auth")]
)
def test_a_credential_that_resembles_a_service_is_masked(name: str, value: str) -> None:
    assert masked_setting(name, value) == ["masked-1"] * 4


@pytest.mark.parametrize("password", ["a@b/c", "a/b@c", "a:b/c@d", "a@b"])
@pytest.mark.parametrize("url", ["postgres://app:%s@db:5432/shop?mail=a@b", "https://app:%s@git.example/shop@v1"])
def test_a_password_in_a_url_can_have_any_character(url: str, password: str) -> None:
    assert masked("a.txt", url % password) == url % "masked-1"


def test_a_cluster_without_credentials_is_unchanged() -> None:
    sample = sample_listing()
    objects = [
        item for item in (*sample["items"], *json.loads(as_file(exported()))["items"]) if item["kind"] != "Secret"
    ]
    assert screen(objects).objects == objects


def test_a_password_is_also_masked_where_a_message_quotes_it() -> None:
    secret = {"kind": "Secret", "metadata": {"name": "db"}, "data": {"password": ENCODED}}
    event = {"kind": "Event", "metadata": {"name": "a"}, "message": f"login with '{WORD}' ({ENCODED}) failed"}
    masked_secret, masked_event = screen([secret, event]).objects
    assert masked_event["message"] == f"login with 'masked-1' ({masked_secret['data']['password']}) failed"


@pytest.mark.slow
@pytest.mark.timeout(60)
@pytest.mark.parametrize("unit", ["://a:b", "{{", "password", " ", "\n", "a-", '{{"', "{{/*", "data:\n"])
def test_a_long_repetition_does_not_take_minutes(unit: str) -> None:
    text = "key " + unit * (100_000 // len(unit))
    assert masked("a.yaml", text) == text


def test_a_password_that_is_a_common_word_renames_nothing() -> None:
    text = "image: postgres\nenv: [{name: HOST, value: postgres}, {name: POSTGRES_PASSWORD, value: %s}]"
    assert masked("a.yaml", text % "postgres") == text % "masked-1"


def test_a_placeholder_depends_on_the_value_and_on_a_key_that_nobody_else_has() -> None:
    def placeholder(value: str, key: bytes) -> str:
        return screen([], {".env": f"A={value}"}, key=key).texts[".env"]

    assert placeholder("a", b"ours") == placeholder("a", b"ours")
    assert len({placeholder("a", b"ours"), placeholder("b", b"ours"), placeholder("a", b"theirs")}) == 3
    assert placeholder("a", b"") == placeholder("b", b"")


def test_masked_manifests_apply_and_their_pods_get_the_placeholders() -> None:
    login = json.dumps({"auths": {"registry.example": {"password": WORD, "auth": ENCODED}}})
    objects = [
        {"metadata": {"name": "db"}, "data": {"password": ENCODED}},
        {"metadata": {"name": "tls"}, "type": "kubernetes.io/tls", "stringData": {"tls.key": PEM, "tls.crt": "a"}},
        {
            "metadata": {"name": "pull"},
            "type": "kubernetes.io/dockerconfigjson",
            "stringData": {".dockerconfigjson": login},
        },
    ]
    container = {"name": "a", "image": "nginx", "envFrom": [{"secretRef": {"name": "db"}}]}
    pod = {"kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [container]}}
    masked_objects = screen([{"apiVersion": "v1", "kind": "Secret", **obj} for obj in (*objects, pod)]).objects
    text = yaml.safe_dump_all(masked_objects)
    assert not re.search(f"{WORD}|{ENCODED}|bWFkZXVwODQyMg", text)
    cluster = Cluster(nodes=1, workspace=MemoryWorkspace())
    cluster.kubectl("apply -f -", text, check=True)
    cluster.run("30s")
    assert cluster.kubectl("exec a -- printenv password", check=True).stdout == "masked-1\n"
