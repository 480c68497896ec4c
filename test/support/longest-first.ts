/**
 * Begins the longest files of each project first. In a fresh clone Vitest knows no times, and begins with the largest files. But our
 * longest files are small, because they only start a suite. They would come last, and run while the other workers have nothing to do.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node'

const LONGEST =
  /\/(samples|leaks|written|checks|differential|kills|\w+-waiting|rules|site|guards|views|campaign|[\w-]*sweep|scenarios|memory|etcd[\w-]*|postgres|directions|rabbit-mq|sqs-moto)(\.\w+)*\.test\.ts$/

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    const projects = sorted.map(({ project }) => project)
    const rankOf = ({ project, moduleId }: TestSpecification) =>
      2 * projects.indexOf(project) + (LONGEST.test(moduleId) ? 0 : 1)
    return sorted.toSorted((one, other) => rankOf(one) - rankOf(other))
  }
}
