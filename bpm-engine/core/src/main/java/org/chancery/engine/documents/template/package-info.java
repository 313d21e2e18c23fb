/** Task templates that read documents. They are separate because the case package depends on the documents. */
package org.chancery.engine.documents.template;
