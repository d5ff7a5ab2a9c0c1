# Mistakes in the functions of "Build it yourself". Each replaces the first text in the solution with the second.
matches:
  One label is enough.: [all(, any(]
pods_to_add:
  A Pending Pod does not count.: ['("Succeeded", "Failed")', '("Succeeded", "Failed", "Pending")']
  A terminating Pod still counts.: ['pod["terminating"] or ', ""]
  One matching label is enough.: ['matches(selector, pod["labels"])', 'selector.items() & pod["labels"].items()']
  There are never too many Pods.: [replicas - active, "max(0, replicas - active)"]
checksum:
  The values are enough.: ["json.dumps(settings, sort_keys=True)", '"".join(sorted(settings.values()))']
annotate:
  The Deployment's own annotations restart its Pods.: ['deployment["spec"]["template"]', deployment]
  Every call may write a new value.: [checksum(settings), 'deployment["metadata"]["resourceVersion"]']
  The Pods have no other annotations.: ['.setdefault("annotations", {})', '["annotations"] = {}']
tolerates:
  A toleration needs a key.: ['not in (None, taint["key"])', '!= taint["key"]']
  The value does not matter.: ['toleration.get("value") == taint.get("value")', "True"]
may_run:
  PreferNoSchedule keeps Pods away.: ['== "PreferNoSchedule"', '== ""']
  One toleration must cover all taints.: ["any(tolerates(toleration, taint) for", 'any(all(tolerates(toleration, one) for one in taints if one["effect"] != "PreferNoSchedule") for']
  Every toleration must match.: [not any(, not all(]
fits:
  A reserved volume is free.: ['volume["claim"] in (None, claim["name"])', "True"]
  The sizes must be equal.: ['>= claim["size"]', '== claim["size"]']
choose_volume:
  The largest volume wins.: [min(, max(]
  A reservation gives no priority.: [reserved or fitting, fitting]
selects:
  The empty selector selects nothing.: [return all(, return bool(wanted) and all(]
admits:
  The peer or the port is enough.: [is_peer and is_open, is_peer or is_open]
  An empty list admits nobody.: [not peers or any, any]
accepts:
  A Pod is closed until a policy opens it.: [return not selecting, return False]
  Every policy applies to every Pod.: ['selects(policy["podSelector"], server)', "True"]
covers:
  resourceNames do not matter.: ['return "resourceNames" not in rule or', return True or]
  A star is a wildcard in resourceNames.: ['or request["name"] in', 'or "*" in rule["resourceNames"] or request["name"] in']
  A rule for pods includes their logs.: ["request[key] not in", 'request[key].split("/")[0] not in']
is_allowed:
  A RoleBinding applies everywhere.: ['binding["namespace"] not in (None, request["namespace"])', "False"]
  A group is like a user of that name.: ['(subject["kind"], subject["name"]) in names', 'subject["name"] in dict(names).values()']
exists:
  A name identifies an owner.: ['obj["uid"] == owner["uid"]', 'obj["name"] == owner["name"]']
  The first object decides.: [in objects), 'in objects[:1])']
is_garbage:
  An object without owners is garbage.: [return False, return True]
  One lost owner is enough.: [not any(, not all(]
needed:
  The number is rounded to the nearest.: [math.ceil(, round(]
workers:
  The threshold itself activates.: ["<= settings", "< settings"]
  The threshold also applies above the minimum.: ['settings["minimum"] == 0 and ', ""]
  Below the threshold, the minimum is enough.: ["needed(queue, settings[\"target\"])", 'needed(queue, settings["target"]) * (queue > settings["activation"])']
is_up_to_date:
  The longer log wins.: ['(theirs["term"], theirs["index"]) >= (mine["term"], mine["index"])', 'theirs["index"] >= mine["index"]']
  The later term is enough.: ['(theirs["term"], theirs["index"]) >= (mine["term"], mine["index"])', 'theirs["term"] >= mine["term"]']
grants_vote:
  A node can vote twice.: ["voted_for in (None, candidate) and ", ""]
  Every candidate gets the vote.: ["voted_for in (None, candidate) and is_up_to_date(theirs, mine)", "True"]
image_files:
  A whiteout hides only a file.: [' or old.startswith(path + "/")', ""]
  A whiteout hides every path that begins like it.: ['path + "/"', path]
hidden_files:
  Only a deleted file is hidden.: [content != visible.get(path), path not in visible]
