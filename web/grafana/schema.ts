// The type of a file in deploy/grafana/dashboards. Grafana's dashboard schema leaves options, field
// configuration and queries open, so this type adds the schemas of the panel and of the data source.
import type { Dataquery } from "@grafana/grafana-foundation-sdk/prometheus";
import type * as units from "@grafana/grafana-foundation-sdk/units";
import type { Dashboard, FieldConfig, MatcherConfig, Panel } from "@grafana/schema";
import type * as timeseries from "@grafana/schema/dist/esm/raw/composable/timeseries/panelcfg/x/TimeSeriesPanelCfg_types.gen";

/** Replaces string enums with their values, as in JSON. */
type Json<T> = T extends string ? `${T}` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;

type Replace<T, Fields> = Omit<T, keyof Fields> & Fields;

type Field = Replace<
  FieldConfig,
  { unit?: (typeof units)[keyof typeof units]; custom?: timeseries.FieldConfig }
>;

type Override<T, Prefix extends string = ""> = {
  [K in keyof T & string]: { id: `${Prefix}${K}`; value: T[K] };
}[keyof T & string];

type TimeSeriesPanel = Replace<
  Panel,
  {
    type: "timeseries";
    options?: timeseries.Options;
    fieldConfig: {
      defaults: Field;
      overrides: {
        matcher: MatcherConfig<string>;
        properties: (Override<Field> | Override<timeseries.FieldConfig, "custom.">)[];
      }[];
    };
    targets: Omit<Dataquery, "_implementsDataqueryVariant">[];
  }
>;

export type DashboardFile = Json<Replace<Dashboard, { panels: TimeSeriesPanel[] }>>;
