"""A widget that shows which subjects may perform an action and why a given user may not."""

from typing import Unpack

from k8scourse.analysis.access.grid import rows_of
from k8scourse.analysis.access.hints import RESOURCE_VERBS, hints
from k8scourse.analysis.access.matches import abbreviate_list
from k8scourse.analysis.access.subjects import subjects_of
from k8scourse.api import Cluster
from k8scourse.kube.machinery.unknown import UNKNOWN
from k8scourse.views import access
from k8scourse.views.access.graphs import who_can_graph
from k8scourse.views.drawing.markup import Html, paragraphs, view
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.explorer import Explorer, FormField, field, suggestions


class WhoCan(Explorer):
    """Lists the authorized subjects with their bindings, roles, and rules, and explains one user's access.

    The trait `value` is the form, as a dictionary with `verb`, `resource`, `name`, `namespace` and `user`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create rolebinding developers --clusterrole=edit --user=bob")
        >>> _ = cluster.kubectl("create serviceaccount installer")
        >>> _ = cluster.kubectl("create clusterrolebinding installer --clusterrole=cluster-admin "
        ...                     "--serviceaccount=default:installer")
        >>> WhoCan(cluster, "get", "secrets")
        <WhoCan get secrets in namespace default: service account default/installer, user bob>
    """

    @checked
    def __init__(
        self,
        cluster: Cluster,
        verb: str = "get",
        resource: str = "pods",
        *,
        namespace: str | None = "default",
        name: str = "",
        user: str = "",
        **options: Unpack[WidgetOptions],
    ) -> None:
        """Create the widget with an initial query.

        Args:
            cluster: The cluster to query.
            verb: A verb such as "get".
            resource: A resource such as "pods" or "pods/log".
            namespace: The namespace, or None for all namespaces.
            name: The name of the object. If empty, access to any object counts.
            user: A subject whose access to explain, such as "ann" or "group devs".
            **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.
        """
        form = {"verb": verb, "resource": resource, "name": name, "namespace": namespace or "", "user": user}
        super().__init__(cluster, form, answer_first=True, **options)

    def __repr__(self) -> str:
        subjects = UNKNOWN if self._result.unknown else abbreviate_list(self._result.non_default_subjects)
        return f"<WhoCan {self._result.question}: {subjects or 'nobody'}>"

    def refresh(self) -> None:
        form = self._form_values
        verb, resource, namespace, name = (form[word] for word in ("verb", "resource", "namespace", "name"))
        self._result = access.who_can(self.cluster, verb, resource, namespace=namespace, name=name)
        self._explanation, notes = None, hints(self.cluster.view.registry, verb, resource)
        if form["user"]:
            try:
                who = access.parse_subject(form["user"])
                if not notes:
                    self._explanation = access.why(
                        self.cluster, verb, resource, user=who, namespace=namespace, name=name
                    )
            except ValueError as error:
                notes.append(str(error))
        self._notes = notes
        with self.hold_sync():
            self.title = "Who can"
            self.fields = self._fields()
            self.summary = self._result.summary()
            graph = who_can_graph(self._result.to_dict())
            self.html = view("rbac", "Authorized subjects", graph.figure(Html(self._result._repr_html_())))
            self.answer = paragraphs(notes)
            self.answer += self._explanation._repr_html_() if self._explanation is not None else ""

    def _fields(self) -> list[FormField]:
        form = self._form_values
        resources = [row.text for row in rows_of(self.cluster.view.registry)]
        people = [str(one) for one in subjects_of(self.cluster.view.policy)]
        return [
            field("verb", "Verb", "text", form["verb"], suggestions(RESOURCE_VERBS)),
            field("resource", "Resource", "text", form["resource"], suggestions(resources)),
            field("name", "Name", "text", form["name"]),
            field("namespace", "Namespace", "select", form["namespace"], self._namespaces()),
            field("user", "Explain for", "text", form["user"], suggestions(people)),
        ]

    def describe(self) -> str:
        """Return the result as plain text."""
        why = [] if self._explanation is None else [self._explanation]
        return "\n".join(map(str, [*self._notes, *why, self._result]))
