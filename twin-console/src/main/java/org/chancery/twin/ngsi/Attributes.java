package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.chancery.twin.Attribute;
import org.chancery.twin.Terms;

/** Reads attributes from normalized or concise JSON, and writes them normalized (4.5.2, 4.5.3, 4.5.18, 4.7). */
final class Attributes {

    /** The members that hold the content; an attribute has exactly one of them. */
    static final List<String> CONTENTS = List.of("value", "object", "languageMap");

    /** Members that are not sub-attributes. */
    static final Set<String> MEMBERS =
            Set.of("type", "value", "object", "languageMap", "observedAt", "unitCode", "lang");

    /** Names that the standard reserves for features outside the supported subset. */
    private static final Set<String> NOT_OFFERED = Set.of(("datasetId scope expiresAt createdAt modifiedAt deletedAt"
                    + " instanceId json vocab valueList objectList objectType valueType entity entityList ngsildproof"
                    + " previousValue previousObject previousLanguageMap values")
            .split(" "));

    private static final Set<String> OTHER_TYPES =
            Set.of("JsonProperty", "VocabProperty", "VocabularyProperty", "ListProperty", "ListRelationship");
    private static final Set<String> PLACES = Set.of(Terms.LOCATION, "observationSpace", "operationSpace");

    private Attributes() {}

    /** Validates the name of an attribute to be written, and returns its stored form. */
    static String name(String term, Context context) {
        String name = context.stored(term);
        if (NOT_OFFERED.contains(name)) {
            throw Problem.unsupported(term);
        }
        require(!name.equals("id") && !MEMBERS.contains(name), term + " cannot be the name of an attribute.");
        return name;
    }

    /** Converts a full or partial attribute from a request to an object with stored names. */
    static Map<String, Object> fragment(Object json, Context context) {
        if (json instanceof List<?> instances && instances.stream().anyMatch(Map.class::isInstance)) {
            if (instances.size() > 1) {
                throw Problem.unsupported("An attribute with several instances");
            }
            return fragment(instances.getFirst(), context);
        }
        if (!(json instanceof Map) || Geometries.isOne(json)) {
            return Json.of("value", json);
        }
        Map<String, Object> stored = new LinkedHashMap<>();
        Json.object(json, "An attribute").forEach((term, member) -> {
            if (MEMBERS.contains(term)) {
                stored.put(term, member);
            } else {
                stored.put(name(term, context), fragment(member, context));
            }
        });
        return stored;
    }

    /** Returns whether a fragment deletes its attribute or member (5.5.8). */
    static boolean isNull(Object json) {
        return Json.NULL.equals(json)
                || json instanceof Map<?, ?> members
                        && (CONTENTS.stream().map(members::get).anyMatch(Json.NULL::equals)
                                || Map.of("@none", Json.NULL).equals(members.get("languageMap")));
    }

    /** @param fragment a complete attribute */
    static Attribute read(String name, Object fragment) {
        Map<String, Object> more = Json.object(fragment, name);
        require(!isNull(more), name + ": " + Json.NULL + " marks a deletion and cannot be stored.");
        String type = Json.text(more.getOrDefault("type", inferred(more)), "The type of " + name);
        if (OTHER_TYPES.contains(type)) {
            throw Problem.unsupported("A " + type);
        }
        require(!PLACES.contains(name) || type.equals("GeoProperty"), name + " must be a GeoProperty.");
        String holder = holder(type);
        Object content = more.remove(holder);
        require(content != null, name + " is missing its " + holder + ".");
        more.remove("type");
        more.replaceAll((member, json) -> switch (member) {
            case "observedAt" -> Json.instant(json, member).toString();
            case "unitCode" -> Json.text(json, member);
            case "value", "object", "languageMap", "lang" -> throw Problem.bad("A " + type + " has no " + member + ".");
            default -> json(read(member, json));
        });
        return switch (type) {
            case "Property" -> new Attribute.Property(content, more);
            case "GeoProperty" -> new Attribute.GeoProperty(Geometries.read(content), more);
            case "LanguageProperty" -> new Attribute.LanguageProperty(texts(content), more);
            case "Relationship" -> new Attribute.Relationship(objects(content), more);
            default -> throw Problem.bad(type + " is not an attribute type.");
        };
    }

    private static String inferred(Map<String, Object> concise) {
        if (concise.containsKey("object")) {
            return "Relationship";
        }
        if (concise.containsKey("languageMap")) {
            return "LanguageProperty";
        }
        return Geometries.isOne(concise.get("value")) ? "GeoProperty" : "Property";
    }

    /** Returns the member that holds the content for this attribute type. */
    static String holder(Object type) {
        return "Relationship".equals(type) ? "object" : "LanguageProperty".equals(type) ? "languageMap" : "value";
    }

    private static List<String> objects(Object json) {
        return Json.list(Json.oneOrMore(json), "object").stream()
                .map(id -> Json.uri(id, "object"))
                .toList();
    }

    private static Map<String, String> texts(Object json) {
        Map<String, String> texts = new LinkedHashMap<>();
        Json.object(json, "languageMap").forEach((tag, text) -> {
            require(tag.matches("@none|[A-Za-z]{2,8}(-[A-Za-z0-9]{1,8}){0,6}"), tag + " is not a language tag.");
            texts.put(tag, Json.text(text, "A languageMap value"));
        });
        require(!texts.isEmpty(), "languageMap must not be empty.");
        return texts;
    }

    static String type(Attribute attribute) {
        return attribute.getClass().getSimpleName();
    }

    /** Converts an attribute to JSON with stored names. */
    static Map<String, Object> json(Attribute attribute) {
        Object content = switch (attribute) {
            case Attribute.Property it -> it.value();
            case Attribute.GeoProperty it -> Geometries.json(it.geometry());
            case Attribute.LanguageProperty it -> it.texts();
            case Attribute.Relationship it ->
                it.objects().size() == 1 ? it.objects().getFirst() : it.objects();
        };
        Map<String, Object> json = Json.of("type", type(attribute), holder(type(attribute)), content);
        json.putAll(attribute.more());
        return json;
    }

    /** Returns a copy with the sub-attributes renamed recursively. */
    static Map<String, Object> renamed(Map<String, Object> json, UnaryOperator<String> names) {
        Map<String, Object> renamed = new LinkedHashMap<>();
        json.forEach((name, member) -> {
            boolean own = MEMBERS.contains(name) || !(member instanceof Map);
            renamed.put(own ? name : names.apply(name), own ? member : renamed(Json.object(member, name), names));
        });
        return renamed;
    }
}
