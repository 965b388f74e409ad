// Prints the exports of the TypeScript SDK in the directory of the first argument,
// one a line, with the public members of the hand-written types.
import { readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import ts from "typescript";

const src = resolve(process.argv[2], "src");
const modules = readdirSync(src, { recursive: true }).filter((f) => /^(index|(ai|agent)\/index|gen\/.*)\.ts$/.test(f));
const program = ts.createProgram(
  modules.map((m) => join(src, m)),
  { module: ts.ModuleKind.NodeNext, noLib: true, types: [] },
);
const checker = program.getTypeChecker();

const hidden = ts.ModifierFlags.Private | ts.ModifierFlags.Protected;
const isPublic = (member) =>
  !/^(#|__)/.test(member.name) &&
  member.declarations?.every(
    (d) => !(ts.getCombinedModifierFlags(d) & hidden) && !ts.getJSDocTags(d).some((tag) => tag.tagName.text === "internal"),
  );

for (const module of modules) {
  for (const exported of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(join(src, module))))) {
    const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    const name = `${module} ${exported.name}`;
    if (symbol.flags & ts.SymbolFlags.Value && !exported.declarations.every(ts.isTypeOnlyImportOrExportDeclaration)) {
      console.log(`${name} (value)`);
    }
    if (!(symbol.flags & ts.SymbolFlags.Type)) continue;
    console.log(`${name} (type)`);
    // buf guards the members of generated types.
    if (symbol.declarations[0].getSourceFile().fileName.startsWith(join(src, "gen"))) continue;
    const type = checker.getDeclaredTypeOfSymbol(symbol);
    for (const variant of type.isUnion() ? type.types : [type]) {
      if (variant.isStringLiteral()) console.log(`${name} "${variant.value}"`);
      for (const member of variant.getProperties().filter(isPublic)) console.log(`${name}.${member.name}`);
    }
  }
}
