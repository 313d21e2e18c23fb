package org.chancery.engine;

import java.util.List;
import java.util.Map;
import org.w3c.dom.Element;

/**
 * One decision of a DMN file as people read it, whether or not the engine would take it. What the file leaves out is
 * empty.
 *
 * @param hitPolicy as DMN writes it, {@code UNIQUE} by default; empty if the decision is no table
 * @param aggregation of the hit policy {@code COLLECT}, e.g. {@code SUM}
 * @param expression the text of a decision that is a literal expression
 */
public record Decision(
        String id,
        String name,
        String hitPolicy,
        String aggregation,
        List<Column> inputs,
        List<Column> outputs,
        List<Rule> rules,
        String expression) {

    /** In the file's order; none if it is not well-formed XML. No reference out of it is followed. */
    public static List<Decision> in(String dmn) {
        return DecisionFile.read(dmn);
    }

    /** Of a file that {@link ModelXml} has read. */
    public static List<Decision> in(Element root) {
        return DecisionFile.read(root);
    }

    /** Of all {@code .dmn} files, in the order of their names. */
    public static List<Decision> in(ModelFiles files) {
        return files.ending(".dmn").values().stream()
                .flatMap(dmn -> in(dmn).stream())
                .toList();
    }

    public boolean isTable() {
        return !hitPolicy.isEmpty();
    }

    /** @param texts the service's texts in one language, whose {@code decision.<id>} goes before the name */
    public String title(Map<String, String> texts) {
        return texts.getOrDefault("decision." + id, name.isEmpty() ? id : name);
    }

    /** @param expression what an input reads; the name of an output */
    public record Column(String id, String label, String expression, String type) {

        /** The text {@code column.<expression>}, else {@code field.<expression>}, else the label or the expression. */
        public String title(Map<String, String> texts) {
            return texts.getOrDefault(
                    "column." + expression,
                    texts.getOrDefault("field." + expression, label.isEmpty() ? expression : label));
        }
    }

    /**
     * @param inputs its tests in FEEL, as written; a faulty table may have more or fewer than it has columns
     * @param outputs its results in FEEL, likewise
     */
    public record Rule(String id, String description, List<String> inputs, List<String> outputs) {

        /** The text {@code rule.<id>}, else the description. */
        public String words(Map<String, String> texts) {
            return texts.getOrDefault("rule." + id, description);
        }
    }
}
