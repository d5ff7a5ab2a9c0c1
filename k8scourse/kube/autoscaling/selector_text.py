"""Format a label selector like its Go String method.

Source: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/generated.pb.go, (*LabelSelector).String
"""

from k8scourse.kube.machinery.objects import Object


def selector_text(selector: Object | None) -> str:
    """`nil`, or &LabelSelector{MatchLabels:map[string]string{...},MatchExpressions:[]LabelSelectorRequirement{...},}"""
    if selector is None:
        return "nil"
    labels = "".join(f"{name}: {value}," for name, value in sorted((selector.get("matchLabels") or {}).items()))
    expressions = "".join(
        f"LabelSelectorRequirement{{Key:{one['key']},Operator:{one['operator']},"
        f"Values:[{' '.join(one.get('values') or ())}],}},"
        for one in selector.get("matchExpressions") or ()
    )
    return (
        f"&LabelSelector{{MatchLabels:map[string]string{{{labels}}},"
        f"MatchExpressions:[]LabelSelectorRequirement{{{expressions}}},}}"
    )
