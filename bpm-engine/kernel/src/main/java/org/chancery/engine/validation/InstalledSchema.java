package org.chancery.engine.validation;

import java.util.Map;
import org.chancery.engine.recovery.SchemaInstaller;
import org.chancery.engine.rowimage.GatedSchema;

/** The tables of all installed modules, including features that this node does not list, so that no verdict depends on settings. */
record InstalledSchema(
        GatedSchema tables, Map<String, TableConstraints> constraints, OwnershipPolicy.Catalog policies) {
    static final InstalledSchema INSTANCE = new SchemaInstaller().inspectInstalledSchema(h2 -> {
        GatedSchema tables = GatedSchema.load(h2);
        return new InstalledSchema(tables, TableConstraints.load(h2, tables), OwnershipPolicy.Catalog.load());
    });
}
