package org.chancery.console.editor;

import com.vaadin.flow.component.dependency.JsModule;
import com.vaadin.flow.component.dependency.NpmPackage;
import org.chancery.engine.ModelFiles;

/** A DMN file in dmn-js: its diagram, its tables and its formulas. */
@NpmPackage(value = "dmn-js", version = "17.10.2")
@NpmPackage(value = "camunda-dmn-moddle", version = "1.3.1")
@JsModule("./editor/chancery-file-editors.js")
final class DecisionEditor extends ScriptedEditor {

    private static final long serialVersionUID = 1;

    DecisionEditor() {
        super("decision");
    }

    @Override
    TextPair texts(ModelFiles files, String file) {
        return TextPair.NONE;
    }
}
