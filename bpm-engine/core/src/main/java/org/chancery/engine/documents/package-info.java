/** Case content other than form data: drafts, documents, comments and the internal status. */
package org.chancery.engine.documents;
