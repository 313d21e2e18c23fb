package org.chancery.console.editor;

import org.chancery.engine.template.TaskTemplate;
import org.chancery.engine.template.TaskTemplates;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Describes task templates in the JSON format of Camunda's element templates, with message keys as labels. */
final class ElementTemplateWriter {

    private ElementTemplateWriter() {}

    /** Appends the installed templates with their required properties. */
    static ArrayNode addTemplates(ArrayNode templates) {
        for (TaskTemplate template : TaskTemplates.all()) {
            ObjectNode json = templates
                    .addObject()
                    .put("id", "org.chancery." + template.name())
                    .put("version", 1)
                    .put("name", "template." + template.name())
                    .put("entriesVisible", true);
            json.putArray("appliesTo").add("bpmn:Task");
            json.putObject("elementType")
                    .put(
                            "value",
                            template.shape() == TaskTemplate.Shape.SEND_TASK ? "bpmn:SendTask" : "bpmn:ServiceTask");
            ArrayNode fields = json.putArray("properties");
            addField(fields, "Hidden", "property", "camunda:type");
            addField(fields, "Hidden", "property", "camunda:topic");
            addField(fields, "Hidden", "property", "camunda:delegateExpression").put("value", call(template));
            template.properties().stream()
                    .filter(TaskTemplate.Property::required)
                    .forEach(property -> {
                        String type = property.choices().isEmpty() ? "String" : "Dropdown";
                        withChoices(addField(fields, type, "camunda:property", property.name()), property)
                                .put("label", "property." + property.name())
                                .putObject("constraints")
                                .put("notEmpty", true);
                    });
        }
        return templates;
    }

    /** Appends all their properties, which the panel also offers on tasks that were written in another tool. */
    static ArrayNode addProperties(ArrayNode properties) {
        for (TaskTemplate template : TaskTemplates.all()) {
            for (TaskTemplate.Property property : template.properties()) {
                ObjectNode json = withChoices(properties.addObject(), property).put("name", property.name());
                json.putArray("on").add("bpmn:Task").add("bpmn:ThrowEvent");
                json.putObject("when").put("camunda:delegateExpression", call(template));
            }
        }
        return properties;
    }

    private static ObjectNode addField(ArrayNode fields, String type, String binding, String name) {
        ObjectNode field = fields.addObject().put("type", type);
        field.putObject("binding").put("type", binding).put("name", name);
        return field;
    }

    private static ObjectNode withChoices(ObjectNode json, TaskTemplate.Property property) {
        return property.choices().isEmpty() ? json : json.put("choices", property.choices());
    }

    private static String call(TaskTemplate template) {
        return "${" + template.name() + "}";
    }
}
