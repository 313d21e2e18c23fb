/** Views of a case's documents, comments and internal status, and of a user's mentions. */
package org.chancery.console.documents;
