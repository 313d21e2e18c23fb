package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.EntityAttribute;

/** Reads attributes from normalized or concise JSON, and writes them normalized (4.5.2, 4.5.3, 4.5.18, 4.7). */
final class NgsiAttributeCodec {

    /** The members that hold the content; an attribute has exactly one of them. */
    static final List<String> CONTENT_MEMBERS = List.of("value", "object", "languageMap");

    /** Members that are not sub-attributes. */
    static final Set<String> RESERVED_MEMBERS =
            Set.of("type", "value", "object", "languageMap", "observedAt", "unitCode", "lang");

    /** Names that the standard reserves for features outside the supported subset. */
    private static final Set<String> UNSUPPORTED_NAMES =
            Set.of(("datasetId scope expiresAt createdAt modifiedAt deletedAt"
                            + " instanceId json vocab valueList objectList objectType valueType entity entityList ngsildproof"
                            + " previousValue previousObject previousLanguageMap values")
                    .split(" "));

    private static final Set<String> UNSUPPORTED_TYPES =
            Set.of("JsonProperty", "VocabProperty", "VocabularyProperty", "ListProperty", "ListRelationship");
    private static final Set<String> GEO_PROPERTIES =
            Set.of(CityVocabulary.LOCATION, "observationSpace", "operationSpace");

    private NgsiAttributeCodec() {}

    /** Validates the name of an attribute to be written, and returns its stored form. */
    static String toWritableName(String term, JsonLdContext context) {
        String name = context.toStoredName(term);
        if (UNSUPPORTED_NAMES.contains(name)) {
            throw NgsiException.unsupported(term);
        }
        require(!name.equals("id") && !RESERVED_MEMBERS.contains(name), term + " cannot be the name of an attribute.");
        return name;
    }

    /** Converts a full or partial attribute from a request to an object with stored names. */
    static Map<String, Object> parseFragment(Object json, JsonLdContext context) {
        if (json instanceof List<?> instances && instances.stream().anyMatch(Map.class::isInstance)) {
            if (instances.size() > 1) {
                throw NgsiException.unsupported("An attribute with several instances");
            }
            return parseFragment(instances.getFirst(), context);
        }
        if (!(json instanceof Map) || GeoJsonCodec.isGeometry(json)) {
            return NgsiJson.of("value", json);
        }
        Map<String, Object> stored = new LinkedHashMap<>();
        NgsiJson.asObject(json, "An attribute").forEach((term, member) -> {
            if (RESERVED_MEMBERS.contains(term)) {
                stored.put(term, member);
            } else {
                stored.put(toWritableName(term, context), parseFragment(member, context));
            }
        });
        return stored;
    }

    /** Returns whether a fragment deletes its attribute or member (5.5.8). */
    static boolean isNull(Object json) {
        return NgsiJson.NULL.equals(json)
                || json instanceof Map<?, ?> members
                        && (CONTENT_MEMBERS.stream().map(members::get).anyMatch(NgsiJson.NULL::equals)
                                || Map.of("@none", NgsiJson.NULL).equals(members.get("languageMap")));
    }

    /** @param fragment a complete attribute */
    static EntityAttribute parse(String name, Object fragment) {
        Map<String, Object> metadata = NgsiJson.asObject(fragment, name);
        require(!isNull(metadata), name + ": " + NgsiJson.NULL + " marks a deletion and cannot be stored.");
        String type = NgsiJson.asString(metadata.getOrDefault("type", inferType(metadata)), "The type of " + name);
        if (UNSUPPORTED_TYPES.contains(type)) {
            throw NgsiException.unsupported("A " + type);
        }
        require(!GEO_PROPERTIES.contains(name) || type.equals("GeoProperty"), name + " must be a GeoProperty.");
        String contentMember = contentMember(type);
        Object content = metadata.remove(contentMember);
        require(content != null, name + " is missing its " + contentMember + ".");
        metadata.remove("type");
        metadata.replaceAll((member, json) -> switch (member) {
            case "observedAt" -> NgsiJson.asInstant(json, member).toString();
            case "unitCode" -> NgsiJson.asString(json, member);
            case "value", "object", "languageMap", "lang" ->
                throw NgsiException.badData("A " + type + " has no " + member + ".");
            default -> toJson(parse(member, json));
        });
        return switch (type) {
            case "Property" -> new EntityAttribute.Property(content, metadata);
            case "GeoProperty" -> new EntityAttribute.GeoProperty(GeoJsonCodec.parse(content), metadata);
            case "LanguageProperty" -> new EntityAttribute.LanguageProperty(parseLanguageMap(content), metadata);
            case "Relationship" -> new EntityAttribute.Relationship(parseObjects(content), metadata);
            default -> throw NgsiException.badData(type + " is not an attribute type.");
        };
    }

    private static String inferType(Map<String, Object> concise) {
        if (concise.containsKey("object")) {
            return "Relationship";
        }
        if (concise.containsKey("languageMap")) {
            return "LanguageProperty";
        }
        return GeoJsonCodec.isGeometry(concise.get("value")) ? "GeoProperty" : "Property";
    }

    /** Returns the member that holds the content for this attribute type. */
    static String contentMember(Object type) {
        return "Relationship".equals(type) ? "object" : "LanguageProperty".equals(type) ? "languageMap" : "value";
    }

    private static List<String> parseObjects(Object json) {
        return NgsiJson.asList(NgsiJson.oneOrMore(json), "object").stream()
                .map(id -> NgsiJson.asUri(id, "object"))
                .toList();
    }

    private static Map<String, String> parseLanguageMap(Object json) {
        Map<String, String> texts = new LinkedHashMap<>();
        NgsiJson.asObject(json, "languageMap").forEach((tag, text) -> {
            require(tag.matches("@none|[A-Za-z]{2,8}(-[A-Za-z0-9]{1,8}){0,6}"), tag + " is not a language tag.");
            texts.put(tag, NgsiJson.asString(text, "A languageMap value"));
        });
        require(!texts.isEmpty(), "languageMap must not be empty.");
        return texts;
    }

    static String typeOf(EntityAttribute attribute) {
        return attribute.getClass().getSimpleName();
    }

    /** Converts an attribute to JSON with stored names. */
    static Map<String, Object> toJson(EntityAttribute attribute) {
        Object content = switch (attribute) {
            case EntityAttribute.Property it -> it.value();
            case EntityAttribute.GeoProperty it -> GeoJsonCodec.toJson(it.geometry());
            case EntityAttribute.LanguageProperty it -> it.texts();
            case EntityAttribute.Relationship it ->
                it.objects().size() == 1 ? it.objects().getFirst() : it.objects();
        };
        Map<String, Object> json = NgsiJson.of("type", typeOf(attribute), contentMember(typeOf(attribute)), content);
        json.putAll(attribute.more());
        return json;
    }

    /** Returns a copy with the sub-attributes renamed recursively. */
    static Map<String, Object> renameSubAttributes(Map<String, Object> json, UnaryOperator<String> names) {
        Map<String, Object> renamed = new LinkedHashMap<>();
        json.forEach((name, member) -> {
            boolean reserved = RESERVED_MEMBERS.contains(name) || !(member instanceof Map);
            renamed.put(
                    reserved ? name : names.apply(name),
                    reserved ? member : renameSubAttributes(NgsiJson.asObject(member, name), names));
        });
        return renamed;
    }
}
