package org.chancery.engine.api.model;

import java.util.List;
import java.util.Map;
import org.w3c.dom.Element;

/**
 * A decision in a DMN file, parsed for display even if the engine would reject it. Missing values are empty.
 *
 * @param hitPolicy the DMN hit policy, {@code UNIQUE} by default; empty if the decision is not a table
 * @param aggregation the aggregator of the {@code COLLECT} hit policy, e.g. {@code SUM}
 * @param expression the text of a literal expression decision
 */
public record DecisionModel(
        String id,
        String name,
        String hitPolicy,
        String aggregation,
        List<Column> inputs,
        List<Column> outputs,
        List<Rule> rules,
        String expression) {

    /** Returns the decisions in file order, or none if the XML is malformed. Follows no external references. */
    public static List<DecisionModel> parseAll(String dmn) {
        return DecisionModelParser.parse(dmn);
    }

    /** Returns the decisions in a file parsed by {@link ModelXmlParser}. */
    public static List<DecisionModel> parseAll(Element root) {
        return DecisionModelParser.parse(root);
    }

    /** Returns the decisions in all {@code .dmn} files, ordered by file name. */
    public static List<DecisionModel> parseAll(ModelFiles files) {
        return files.filterBySuffix(".dmn").values().stream()
                .flatMap(dmn -> parseAll(dmn).stream())
                .toList();
    }

    public boolean isTable() {
        return !hitPolicy.isEmpty();
    }

    /** @param texts the service's texts in one language; {@code decision.<id>} takes precedence over the name */
    public String title(Map<String, String> texts) {
        return texts.getOrDefault("decision." + id, name.isEmpty() ? id : name);
    }

    /** @param expression the input expression or the output name */
    public record Column(String id, String label, String expression, String type) {

        /**
         * Returns the first available of the text {@code column.<expression>}, the text {@code field.<expression>}, the
         * label and the expression.
         */
        public String title(Map<String, String> texts) {
            return texts.getOrDefault(
                    "column." + expression,
                    texts.getOrDefault("field." + expression, label.isEmpty() ? expression : label));
        }
    }

    /**
     * @param inputs the FEEL input entries as written; in an invalid table their number may not match the columns
     * @param outputs the FEEL output entries, likewise
     */
    public record Rule(String id, String description, List<String> inputs, List<String> outputs) {

        /** Returns the text {@code rule.<id>}, falling back to the description. */
        public String describe(Map<String, String> texts) {
            return texts.getOrDefault("rule." + id, description);
        }
    }
}
