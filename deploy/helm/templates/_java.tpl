{{/* The JVM options of a role or a job. Parameters: context, role, environment. */}}
{{- define "kodama.javaOptions" -}}
{{- $values := index .context.Values .role | default dict }}
{{- $options := list (.environment.KODAMA_JAVA_OPTS).value .context.Values.javaOptions $values.javaOptions | compact }}
{{- /* The JVM does not start with two collectors. */}}
{{- $chosen := list $options .environment.JAVA_TOOL_OPTIONS .environment.JDK_JAVA_OPTIONS | toJson | regexMatch `-XX:\+Use(Serial|Parallel|G1|Z|Shenandoah)GC` }}
{{- if and (ne .role "jobs") (not $chosen) }}
  {{- /* The serial collector needs less CPU, but its pauses grow with the live data, such as a gateway's connections. */}}
  {{- $below2Gi := (($values.resources).limits).memory | toString | regexMatch `^(1?\d{1,3}Mi?|[01](\.\d+)?Gi?)$` }}
  {{- $collector := $values.garbageCollector | default (and $below2Gi (ne .role "gateway") | ternary "serial" "g1") }}
  {{- $options = prepend $options (eq $collector "serial" | ternary "-XX:+UseSerialGC" "-XX:+UseG1GC") }}
{{- end }}
{{- join " " $options }}
{{- end }}
